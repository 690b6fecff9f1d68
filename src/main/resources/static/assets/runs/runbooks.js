// Filters the list of runbooks by the words that a person types.

import { byId, show } from './elements.js';
import { showTimes } from './words.js';

const rows = [...document.querySelectorAll('tr[data-runbook]')];

function filter() {
  const words = byId('filter').value.toLowerCase().split(/\s+/);
  rows.forEach(row => show(row, words.every(word => row.cells[0].textContent.toLowerCase().includes(word))));
  show(byId('no-match'), rows.every(row => row.hidden));
}

byId('filter').addEventListener('input', filter);
addEventListener('pageshow', filter);
showTimes();
