// Prepares a record for printing: lists all commands with shortened output, and cuts the diagram into readable pieces.

import { inOneRow, kindOf, result, withPlainLineEnds } from './commands.js';
import { byId, element } from './elements.js';
import { ResultTable } from './results.js';
import { tone } from './source.js';
import { clock, moment } from './words.js';

// A successful read gets few lines of output; every other command gets more.
const FEW_LINES = 3;
const MORE_LINES = 15;
const LONGEST_LINE = 400;

// In diagram units: the width that fits on a page, and how far a piece extends beyond each of its edges.
const PIECE_WIDTH = 1100;
const OVERLAP = 40;

const page = byId('run');

addEventListener('beforeprint', () => {
  const record = JSON.parse(byId('record').textContent);
  const [commands, results] = ['commands', 'results'].map(list => [record, ...record.children ?? []].flatMap(run => run[list]));
  byId('printed-results').replaceChildren(...results.map(each => new ResultTable(Infinity).update(each).element));
  byId('printed-count').textContent = String(commands.length);
  byId('printed-commands').replaceChildren(...groupRepeatedReads(commands).map(entry));
  const diagram = page.querySelector('.q-diagram');
  const svg = diagram?.querySelector('.djs-container > svg');
  if (svg) {
    diagram.after(element('div', { class: 'q-canvas q-printed q-pieces' },
      element('div', { class: 'djs-container djs-parent' }, ...pieces(svg))));
  }
  page.classList.toggle('q-in-pieces', Boolean(svg));
});

addEventListener('afterprint', () => {
  byId('printed-commands').replaceChildren();
  page.querySelectorAll('.q-pieces').forEach(diagram => diagram.remove());
  page.classList.remove('q-in-pieces');
});

// Identical reads with identical results are printed once, with their count.
function groupRepeatedReads(commands) {
  const groups = new Map();
  for (const command of commands) {
    const { kind, no, node, step, line, outcome, exit, detail, out, err } = command;
    const outputs = [out, err].map(output => output?.sha256 || output?.text);
    const key = kind === 'read' ? JSON.stringify([node, step, line, outcome, exit, detail, outputs]) : no;
    const group = groups.get(key) ?? { command, times: 0 };
    groups.set(key, { ...group, times: group.times + 1, last: command });
  }
  return [...groups.values()];
}

function entry({ command, times, last }) {
  const maxLines = command.kind === 'read' && tone(command) === 'fine' ? FEW_LINES : MORE_LINES;
  const repeatNote = times > 1 ? `; ${times} times with this answer, the last at ${clock(last.sent)}` : '';
  const text = (name, content) => element('pre', { class: name, text: content });
  return element('li', { class: `q-${tone(command)}` },
    element('p', {},
      element('strong', { text: command.node }), ` ${kindOf(command)}: ${command.stepName}, ${moment(command.sent)}, `,
      element('span', { class: 'q-result', text: result(command) || 'result unknown' }), repeatNote),
    text('q-sent', command.kind === 'read' ? inOneRow(command.line) : beginning(command.line, MORE_LINES)),
    command.detail ? element('p', { class: 'q-detail', text: command.detail }) : null,
    ...[command.out, command.err].filter(output => output?.text.trim())
      .map(output => text('q-out', beginning(withPlainLineEnds(output.text), maxLines))));
}

function beginning(text, maxLines) {
  const lines = text.trimEnd().split('\n');
  const printedLines = lines.slice(0, maxLines)
    .map(line => (line.length > LONGEST_LINE ? `${line.slice(0, LONGEST_LINE)} …` : line));
  const omitted = lines.length - printedLines.length;
  if (omitted > 0) {
    printedLines.push(`… ${omitted} more ${omitted === 1 ? 'line' : 'lines'} in the file`);
  }
  return printedLines.join('\n');
}

function pieces(svg) {
  const bounds = svg.querySelector('.viewport').getBBox();
  const count = Math.max(1, Math.ceil(bounds.width / PIECE_WIDTH));
  const width = bounds.width / count;
  return Array.from({ length: count }, (_, number) => piece(svg, number, {
    x: bounds.x + number * width - OVERLAP, y: bounds.y - OVERLAP,
    width: width + 2 * OVERLAP, height: bounds.height + 2 * OVERLAP,
  }));
}

function piece(svg, number, { x, y, width, height }) {
  const copy = svg.cloneNode(true);
  copy.querySelector('.viewport').removeAttribute('transform');
  copy.setAttribute('viewBox', [x, y, width, height].join(' '));
  copy.removeAttribute('height');
  copy.setAttribute('width', `${Math.min(100, Math.round((width / PIECE_WIDTH) * 100))}%`);
  // Arrows refer to their heads by id. Each copy needs its own ids, because the original is hidden in print.
  copy.querySelectorAll('marker').forEach(marker => { marker.id += `-${number}`; });
  copy.querySelectorAll('path, polyline').forEach(({ style }) => {
    for (const end of ['markerStart', 'markerMid', 'markerEnd']) {
      style[end] = style[end].replace(/#([^"')]+)/, `#$1-${number}`);
    }
  });
  return copy;
}
