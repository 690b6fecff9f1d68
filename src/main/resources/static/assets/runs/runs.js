// The list of runs: formats the times, and keeps empty search fields out of the URL.

import { startClock, localizeTimes, minute } from './words.js';

const form = document.getElementById('search');

form.querySelectorAll('[data-moment]').forEach(field => {
  field.value = minute(field.dataset.moment);
});

form.addEventListener('submit', event => {
  event.preventDefault();
  const query = new URLSearchParams();
  new FormData(form).forEach((value, name) => {
    if (value.trim() !== '') {
      query.set(name, value.trim());
    }
  });
  location.assign(`${form.action}?${query}`);
});

localizeTimes();
startClock();
