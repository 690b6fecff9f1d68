// Renders the values that a task showed when it was answered, as lists, tables and plain text.

import { element, scrollingTable } from './elements.js';
import { capitalized } from './words.js';

export function renderValue(value) {
  if (Array.isArray(value)) {
    return value.length > 0 && value.every(isObject) ? table(value) : list(value);
  }
  return isObject(value) ? definitionList(value) : element('span', { text: scalarText(value) });
}

function isObject(value) {
  return typeof value === 'object' && value !== null && !Array.isArray(value);
}

function scalarText(value) {
  if (typeof value === 'boolean') {
    return value ? 'yes' : 'no';
  }
  return String(value ?? '') || '–';
}

function definitionList(value) {
  return element('dl', { class: 'q-shown' }, ...Object.entries(value).flatMap(([name, part]) => [
    element('dt', { text: labelOf(name) }),
    element('dd', {}, renderValue(part)),
  ]));
}

function list(values) {
  return values.length === 0
    ? element('span', { class: 'q-quiet', text: 'none' })
    : element('ul', {}, ...values.map(each => element('li', {}, renderValue(each))));
}

function table(rows) {
  const columns = [...new Set(rows.flatMap(Object.keys))];
  const headers = columns.map(name => element('th', { scope: 'col', text: labelOf(name) }));
  const tableRow = row => element('tr', {}, ...columns.map(name => element('td', {}, renderValue(row[name]))));
  return scrollingTable('Values shown', element('tr', {}, ...headers), element('tbody', {}, ...rows.map(tableRow)));
}

// Turns "startedBy" into "Started by".
function labelOf(name) {
  return capitalized(name.replace(/([a-z])([A-Z])/g, (all, end, begin) => `${end} ${begin.toLowerCase()}`));
}
