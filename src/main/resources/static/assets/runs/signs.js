// The result of a check as a sign. Each result has its own shape and its own word, so none depends on colour.

import { element } from './elements.js';

export const STATUS_WORDS = { critical: 'Critical', unknown: 'Unknown', warning: 'Warning', note: 'Note', ok: 'OK' };

// named: whether the sign stands alone, without its word
export function statusSign(status, named = false) {
  return element('span', {
    class: `q-status q-status-${status}`,
    ...(named ? { role: 'img', 'aria-label': STATUS_WORDS[status] } : { 'aria-hidden': 'true' }),
  });
}
