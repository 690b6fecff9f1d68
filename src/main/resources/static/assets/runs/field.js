// One value that a question's form asks for beside the decision.

import { element } from './elements.js';

export class Field {

  constructor(field, id) {
    this.key = field.key;
    this.type = field.type;
    this.input = field.options.length > 0 ? selectFor(field, id) : inputFor(field, id);
    if (field.type === 'checkbox') {
      this.input.checked = field.initial === true;
    } else if (field.options.length === 0 && field.initial !== null) {
      this.input.value = field.initial;
    }
    this.host = element('div', { class: 'ask-field' },
      element('label', { for: id, text: field.label || field.key }), this.input,
      field.description ? element('p', { class: 'ask-hint', text: field.description }) : null);
  }

  value() {
    if (this.type === 'checkbox') {
      return this.input.checked;
    }
    if (this.input.multiple) {
      return [...this.input.selectedOptions].map(option => option.value);
    }
    if (this.input.value === '') {
      return null;
    }
    return this.type === 'number' ? Number(this.input.value) : this.input.value;
  }
}

function selectFor({ type, required, options, initial }, id) {
  const multiple = type === 'checklist' || type === 'taglist';
  const entries = required || multiple ? options : [{ value: '', label: '' }, ...options];
  return element('select', { id, required, multiple }, ...entries.map(({ value, label }) =>
    element('option', { value, text: label, selected: String(initial ?? '') === value })));
}

function inputFor({ type, required }, id) {
  if (type === 'textarea') {
    return element('textarea', { id, rows: 3, required });
  }
  const inputType = type === 'number' || type === 'checkbox' ? type : 'text';
  return element('input', { id, required, type: inputType, step: type === 'number' ? 'any' : null });
}
