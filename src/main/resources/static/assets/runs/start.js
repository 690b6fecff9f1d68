// Folds the rare options of a start form, and checks its patterns.

import { element } from './elements.js';
import { isSet, rareRows } from './options.js';
import { showTimes } from './words.js';

const rare = rareRows([...document.querySelectorAll('.q-field')].map(host => ({ key: host.dataset.key, host })));
if (rare.length > 0) {
  const more = element('details', { id: 'more-options', open: rare.some(isSet) },
    element('summary', { text: 'More options' }), ...rare.map(({ host }) => host));
  more.addEventListener('invalid', () => { more.open = true; }, true);
  document.querySelector('.q-start-buttons').before(more);
}

// As in Tasklist. HTML's own attribute would have to match the whole text.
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
