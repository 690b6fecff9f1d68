// Shows what a step has proved as a table, such as one row for each flushed volume.

import { element, scrollingTable, setText, show } from './elements.js';
import { statusSign } from './signs.js';
import { moment } from './words.js';

/**
 * @typedef {{key: string, ok: boolean, cells: Object<string, string>}} Row
 * @typedef {{key: string, label: string, type: 'TEXT'|'TIME'}} Column
 * @typedef {{title: string, summary: string, closed: boolean, columns: Column[], rows: Row[]}} Result
 */

const FIRST_ROWS = 12;

export class ResultTable {
  heading = element('h3');
  head = element('tr');
  body = element('tbody');
  filter = element('input', { type: 'search', placeholder: 'Filter', 'aria-label': 'Filter the rows', oninput: () => this.showRows() });
  more = element('button', { type: 'button', class: 'q-link', onclick: () => { this.limit = Infinity; this.showRows(); } });
  element = element('section', { class: 'q-evidence' },
    element('div', { class: 'q-head' }, this.heading, this.filter),
    element('div', { class: 'q-panel' }, scrollingTable('Result', this.head, this.body, { class: 'q-list' }), this.more));

  /** @param {number} limit how many rows to show at first; rows with a problem come first */
  constructor(limit = FIRST_ROWS) {
    this.limit = limit;
  }

  /** @param {Result} result */
  update(result) {
    this.result = result;
    this.heading.replaceChildren(element('span', { text: result.title }), element('span', { class: 'q-count', text: ` ${result.summary}` }));
    this.head.replaceChildren(...result.columns.map(({ label }) => element('th', { scope: 'col', text: label })));
    show(this.filter, result.rows.length > FIRST_ROWS);
    this.showRows();
    return this;
  }

  showRows() {
    const wanted = this.filter.value.trim().toLowerCase();
    const rows = this.result.rows.filter(({ key, cells }) => [key, ...Object.values(cells)].join(' ').toLowerCase().includes(wanted));
    this.body.replaceChildren(...rows.slice(0, this.limit).map(row => tableRow(row, this.result)));
    show(this.more, rows.length > this.limit);
    setText(this.more, `Show all ${rows.length}`);
  }
}

/** @param {Row} row @param {Result} result */
function tableRow({ key, ok, cells }, { columns, closed }) {
  const text = column => (column.type === 'TIME' && cells[column.key] ? moment(cells[column.key]) : cells[column.key]);
  const row = element('tr', { title: key }, ...columns.map(column => element('td', { 'data-label': column === columns[0] ? null : column.label, text: text(column) })));
  if (ok || closed) {
    row.lastChild.prepend(statusSign(ok ? 'ok' : 'critical', true));
  }
  return row;
}
