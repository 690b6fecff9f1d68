// The audit log: the tick and the period search at once, and empty fields stay out of the URL.

import { showClock } from './words.js';

const form = document.getElementById('filters');
const { period, forced } = form.elements;

form.addEventListener('submit', event => {
  event.preventDefault();
  const unused = period.value === 'between' ? [] : ['from', 'to'];
  const fields = [...new FormData(form)].filter(([name, value]) => value.trim() !== '' && !unused.includes(name));
  location.assign(`${form.action}?${new URLSearchParams(fields)}`);
});

// Arrow keys change a closed list at each press, so the keyboard searches with the button.
let byKeyboard = false;
period.addEventListener('keydown', () => { byKeyboard = true; });
period.addEventListener('pointerdown', () => { byKeyboard = false; });
period.addEventListener('change', () => {
  if (!byKeyboard && period.value !== 'between') {
    form.requestSubmit();
  }
});
forced.addEventListener('change', () => form.requestSubmit());

showClock();
