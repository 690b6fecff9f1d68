// Lets a person type at once in "Start process", and preselects the cluster in a start form if the link names one.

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

// Tasklist focuses the first runbook whenever it has loaded the list, even in the middle of a word.
document.addEventListener('keydown', ({ key, target, ctrlKey, altKey, metaKey }) => {
  const isTyping = (key?.length === 1 || key === 'Backspace') && !ctrlKey && !altKey && !metaKey;
  if (isTyping && !target.matches('button')) {
    document.querySelector('.modal [ng-model="page.searchValue"]')?.focus();
  }
});
