// Counts the commands by outcome, with one row per node and one column per step.

import { element, scrollingTable, syncChildren, setText } from './elements.js';

// Worst first. Another exit code has no sign, because it is the usual answer of many probes.
const TONES = [
  { name: 'unknown', text: 'without an answer', sign: '?' },
  { name: 'underway', text: 'at work', sign: '\u2026' },
  { name: 'answered', text: 'with another exit or not started', sign: '' },
  { name: 'fine', text: 'with exit 0', sign: '' },
];
const NODE_COLUMN = { id: '' };

export function stepsOf(tallies) {
  return [...new Map(tallies.map(tally => [tally.step, tally.stepName]))].map(([id, name]) => ({ id, name }));
}

export function nodesOf(tallies) {
  return [...new Set(tallies.map(tally => tally.node))]
    .sort((one, other) => one.localeCompare(other, 'en', { numeric: true }));
}

export class NodeGrid {

  // choose: called with the node and the step that the reader clicks; an empty string means all
  constructor(host, choose) {
    this.choose = choose;
    this.head = element('tr');
    this.body = element('tbody');
    const legend = TONES.filter(tone => tone.sign).map(tone => `${tone.sign} ${tone.text}`).join(', ');
    host.append(
      scrollingTable('Commands by node and step', this.head, this.body, { class: 'q-grid' }),
      element('p', { class: 'q-quiet q-signs', text: `Commands of each step on each node; of them ${legend}.` }));
  }

  update(tallies) {
    const columns = [NODE_COLUMN, ...stepsOf(tallies)];
    const cells = new Map(tallies.map(tally => [`${tally.node} ${tally.step}`, tally]));
    const updateRow = (row, node) => syncChildren(row, columns, step => step.id,
      step => (step.id === NODE_COLUMN.id ? this.nodeHeader(node) : element('td')),
      (cell, step) => this.fill(cell, node, step, cells.get(`${node} ${step.id}`)));
    syncChildren(this.head, columns, step => step.id,
      step => (step.id === NODE_COLUMN.id ? element('td') : this.stepHeader(step)));
    syncChildren(this.body, nodesOf(tallies), node => node, () => element('tr'), updateRow);
  }

  stepHeader({ id, name }) {
    return element('th', { scope: 'col' },
      element('button', { type: 'button', onclick: () => this.choose('', id) }, element('span', { text: name })));
  }

  nodeHeader(node) {
    return element('th', { scope: 'row' },
      element('button', { type: 'button', text: node, onclick: () => this.choose(node, '') }));
  }

  fill(cell, node, step, tally) {
    if (!tally) {
      return;
    }
    const button = cell.firstElementChild
      ?? cell.appendChild(element('button', { type: 'button', onclick: () => this.choose(node, step.id) }));
    const tones = TONES.filter(tone => tally[tone.name] > 0);
    const label = `${node}, ${step.name}: ${tones.map(tone => `${tally[tone.name]} ${tone.text}`).join(', ')}`;
    button.className = `q-cell q-cell-${tones[0]?.name ?? 'fine'}`;
    button.title = label;
    button.setAttribute('aria-label', label);
    const signs = tones.filter(tone => tone.sign).map(tone => `${tally[tone.name]}${tone.sign}`);
    setText(button, [tones.reduce((sum, tone) => sum + tally[tone.name], 0), ...signs].join(' '));
  }
}
