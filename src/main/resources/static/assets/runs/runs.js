// The list of runs: formats the times, and keeps empty search fields out of the URL.

import { showTimes, minute } from './words.js';

const form = document.getElementById('search');

form.querySelectorAll('[data-moment]').forEach(field => {
  field.value = minute(field.dataset.moment).replace(' ', 'T');
});

form.addEventListener('submit', event => {
  event.preventDefault();
  const fields = [...new FormData(form)].map(([name, value]) => [name, value.trim()]);
  location.assign(`${form.action}?${new URLSearchParams(fields.filter(([, value]) => value !== ''))}`);
});

showTimes();
