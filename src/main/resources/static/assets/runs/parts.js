// Renders the parts of a question's form: texts, tables and command output.

import { element } from './elements.js';

const GRAVE_SEVERITIES = ['blocks', 'needs consent'];
// A longer table may have to scroll, so it states its length.
const MAX_UNCOUNTED_ROWS = 3;

export const paragraphs = lines => lines.map(text => element('p', { text }));

// Repeats the findings of a form, except notes, above the buttons.
export function risks(parts) {
  const grave = parts.flatMap(({ rows, severities }) =>
    rows.filter((_, index) => GRAVE_SEVERITIES.includes(severities[index])));
  return grave.length === 0 ? [] : [element('ul', { class: 'ask-risks' },
    ...grave.map(([importance, ...what]) =>
      element('li', {}, element('strong', { text: `${importance}: ` }), what.join(': '))))];
}

// Leaves out the columns that are empty in every row.
export function table({ label, columns, rows }) {
  const filled = [...columns.keys()].filter(index => rows.some(row => row[index]));
  const tableRow = row => element('tr', {},
    ...filled.map(index => element('td', { 'data-label': columns[index], text: row[index] })));
  return element('table', { 'aria-label': label },
    rows.length > MAX_UNCOUNTED_ROWS ? element('caption', { text: `${label || 'Rows'}: ${rows.length}` }) : null,
    element('thead', {},
      element('tr', {}, ...filled.map(index => element('th', { scope: 'col', text: columns[index] })))),
    element('tbody', {}, ...rows.map(tableRow)));
}

function content(part) {
  if (part.kind === 'table') {
    return part.rows.length > 0 ? [table(part)] : paragraphs(['None.']);
  }
  return part.kind === 'output' ? [element('pre', { tabindex: '0', text: part.lines.join('\n') })] : paragraphs(part.lines);
}

// A part with a label is folded. Output starts unfolded, because it shows why a step failed.
export function renderPart(part) {
  return part.label || part.kind === 'table'
    ? element('details', { open: part.kind === 'output' }, element('summary', { text: part.label || 'Table' }), ...content(part))
    : element('div', { class: 'ask-text' }, ...content(part));
}

// Replaces the parts, and keeps what the reader has folded or unfolded.
// isFailure: the situation then starts unfolded, since it says what stays out of service while nobody answers
export function replaceParts(host, parts, isFailure) {
  const folds = () => [...host.querySelectorAll('details')];
  const before = folds().map(fold => fold.open);
  host.replaceChildren(...parts.map(part => Object.assign(renderPart(part), isFailure && part.kind === 'situation' && { open: true })));
  folds().forEach((fold, index) => { fold.open = before[index] ?? fold.open; });
}
