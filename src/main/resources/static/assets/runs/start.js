// Checks the patterns of a start form as Tasklist does. HTML's own attribute would have to match the whole text.

import { showTimes } from './words.js';

for (const input of document.querySelectorAll('[data-pattern]')) {
  const { pattern } = input.dataset;
  const check = () => input.setCustomValidity(
    input.value === '' || new RegExp(pattern).test(input.value) ? '' : `Enter a value that matches ${pattern}`);
  input.addEventListener('input', check);
  check();
}

// A second click would be refused, since the first one has taken the cluster lock.
const button = document.querySelector('.q-start-form [type=submit]');
button.form.addEventListener('submit', () => { button.disabled = true; });
addEventListener('pageshow', () => { button.disabled = false; });

showTimes();
