// Lets a person type at once in "Start process", preselects the cluster in a start form if the link names one, and folds
// the form's rare options.

import { element } from '../../../../../assets/runs/elements.js';
import { isSet, rareRows } from '../../../../../assets/runs/options.js';

const clusterName = new URLSearchParams(location.hash.split('?')[1]).get('cluster');

function press(element) {
  for (const event of ['mousedown', 'mouseup', 'click']) {
    element.dispatchEvent(new MouseEvent(event, { bubbles: true, cancelable: true }));
  }
}

function selectCluster() {
  const field = [...document.querySelectorAll('.fjs-form-field-select')]
    .find(each => each.querySelector('label')?.textContent.startsWith('Cluster'));
  const option = [...field?.querySelectorAll('.fjs-dropdownlist-item') ?? []]
    .find(each => each.textContent.trim() === clusterName);
  if (option) {
    observer.disconnect();
    press(option);
  } else if (field && !field.querySelector('.fjs-dropdownlist')) {
    press(field.querySelector('.fjs-input-group'));
  }
}

const observer = new MutationObserver(selectCluster);
if (clusterName) {
  observer.observe(document.body, { childList: true, subtree: true });
}

// The page names a field only by its id in the form, such as Field_DrainLimit for the variable drainLimit.
function keyOf(host) {
  const [, first = '', rest = ''] = /-Field_(\w)([a-zA-Z]*)/.exec(host.querySelector('input, textarea')?.id) ?? [];
  return first.toLowerCase() + rest;
}

// The form's library owns its elements, so they stay where they are and are only hidden.
function foldOptions() {
  const form = document.querySelector('.modal .fjs-container');
  if (!form || form.parentElement.querySelector('.more-options')) {
    return;
  }
  const rare = rareRows([...form.querySelectorAll('.fjs-layout-row')].map(host => ({ key: keyOf(host), host })));
  const more = element('details', { class: 'more-options', open: rare.some(isSet) }, element('summary', { text: 'More options' }));
  rare.forEach(({ host }) => { host.dataset.rare = 'yes'; });
  if (rare.length > 0) {
    form.after(more);
  }
}

new MutationObserver(foldOptions).observe(document.body, { childList: true, subtree: true });

// Tasklist focuses the first runbook whenever it has loaded the list, even in the middle of a word.
document.addEventListener('keydown', ({ key, target, ctrlKey, altKey, metaKey }) => {
  const isTyping = (key?.length === 1 || key === 'Backspace') && !ctrlKey && !altKey && !metaKey;
  if (isTyping && !target.matches('button')) {
    document.querySelector('.modal [ng-model="page.searchValue"]')?.focus();
  }
});
