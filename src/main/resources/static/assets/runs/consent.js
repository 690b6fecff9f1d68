// The checkboxes with which an approver accepts the warnings of a plan. Each stands at its warning.

import { rowSentence } from './checks.js';
import { element } from './elements.js';

// Beyond this many warnings, one more checkbox accepts them all.
const MAX_SINGLE_TICKS = 10;

const tick = (text, properties) => element('label', { class: 'plan-tick' },
  element('input', { type: 'checkbox', ...properties }), element('span', { text }));

export class Consent {

  // isCut: whether the plan has findings that are not shown
  constructor(warnings, isCut, onchange) {
    this.ofWarnings = warnings.map(row => tick('Accept', { onchange, 'aria-label': `Accept: ${rowSentence(row)}` }));
    this.further = isCut
      ? [tick('I have read the full plan, and accept the warnings that are not shown here.', { onchange })] : [];
    this.boxes = [...this.ofWarnings, ...this.further].map(label => label.firstChild);
    if (this.boxes.length > MAX_SINGLE_TICKS) {
      this.further.push(tick('Accept all warnings', { onchange: ({ target }) => {
        this.boxes.forEach(box => { box.checked = target.checked; });
        onchange();
      } }));
    }
  }

  unchecked() {
    return this.boxes.filter(box => !box.checked);
  }
}
