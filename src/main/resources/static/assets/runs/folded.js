// A <details> element that loads its content when it is unfolded. With atOnce it loads immediately, so that the content
// is there for printing.

import { element } from './elements.js';

export function lazyDetails(title, source, loadContent, { hint, atOnce = source.isRecord } = {}) {
  const inside = element('div');
  const details = element('details', { class: 'q-more' }, element('summary', { text: title, title: hint }), inside);
  const fill = async () => {
    if (!details.dataset.filled) {
      try {
        inside.replaceChildren(await loadContent());
        details.dataset.filled = 'true';
      } catch (error) {
        inside.replaceChildren(element('p', { class: 'q-warn', text: error.message }));
      }
    }
  };
  details.addEventListener('toggle', fill);
  if (atOnce) {
    fill();
  }
  return details;
}
