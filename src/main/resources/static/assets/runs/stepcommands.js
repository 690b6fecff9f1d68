// Lists the commands of one step in the order in which they were sent. Repeated polls are one row.

import { CommandRows, inWords, isPrinting, progressOf, result } from './commands.js';
import { element, setOptions, show, showText, syncChildren } from './elements.js';
import { tone } from './source.js';
import { hashOf } from './views.js';

/** @typedef {{first: number, times: number, command: object}} Row */

const FILTERS = { all: {}, changes: { changed: 'yes' }, errors: { how: 'errors' } };
const FAILURE_LINES = 3;

// A probe that is named after its task, such as "Patch hosts", would read like a change.
const labelOf = command => (command.kind === 'read' ? command.name ?? command.sentence : inWords(command));

// The failed command may stand far down in the list, so the end of its output is repeated above it.
function failureOf(command) {
  const endOf = stream => (stream?.end ?? stream?.text)?.trim();
  const output = (endOf(command.err) || endOf(command.out) || command.detail).split('\n').slice(-FAILURE_LINES);
  return [`Last error, on ${command.node}: ${inWords(command)} (${result(command)})`, ...output].join('\n');
}

export class StepCommands {
  page = 0;
  node = element('select', { onchange: () => this.turnTo(0) });
  kind = element('select', { onchange: () => this.turnTo(0) }, ...Object.keys(FILTERS).map(text => element('option', { text })));
  list = element('div', { class: 'q-commands', onclick: () => { this.isFollowing = false; } });
  failure = element('p', { class: 'q-warn q-reason', hidden: true });
  message = element('p', { class: 'q-quiet' });
  earlier = element('button', { type: 'button', text: 'Earlier commands', hidden: true, onclick: () => this.turnTo(this.page + 1) });
  later = element('button', { type: 'button', text: 'Later commands', hidden: true, onclick: () => this.turnTo(this.page - 1) });
  // Until the reader clicks in the list, it unfolds the command that matters most.
  isFollowing = true;

  /** @param {HTMLElement} host */
  constructor(host, source) {
    this.source = source;
    this.rows = new CommandRows(source, labelOf);
    host.append(this.failure,
      element('div', { class: 'q-head' }, element('h3', { text: 'Commands' }),
        element('span', { class: 'q-small' }, element('label', {}, 'Node ', this.node), ' ', element('label', {}, 'Show ', this.kind))),
      this.earlier, this.message, this.list, this.later);
  }

  /** @param {{activities: string[], status: string}} step */
  async update(step, { run, grid, running = [] }) {
    const signature = JSON.stringify([step.activities, step.status, run.ended, step.ended ?? [grid, running.map(progressOf)]]);
    if (signature !== this.signature) {
      this.step = step;
      this.rows.runEndedAt = run.ended ? Date.parse(run.ended) : null;
      setOptions(this.node, grid.map(({ node }) => [node, node]).sort());
      await this.load();
      this.signature = signature;
    }
  }

  turnTo(page) {
    this.page = page;
    this.load().catch(error => showText(this.message, `The commands could not be loaded: ${error.message}`));
  }

  async load() {
    const request = this.source.stepCommands(this.step.activities, { node: this.node.value, ...FILTERS[this.kind.value], page: this.page });
    this.latestRequest = request;
    const { rows, hasEarlier } = await request;
    if (request === this.latestRequest) {
      showText(this.message, rows.length === 0 ? 'No commands.' : null);
      show(this.earlier, hasEarlier);
      show(this.later, this.page > 0);
      this.showRows(rows);
    }
  }

  /** @param {Row[]} rows */
  showRows(rows) {
    const unfolded = rowToUnfold(rows, this.step.status);
    showText(this.failure, this.step.status !== 'on' && unfolded?.command.change ? failureOf(unfolded.command) : null);
    syncChildren(this.list, rows, row => row.first, () => element('details'), (details, row) => {
      const { node, step } = row.command;
      this.rows.fill(details, row.command, row.times, () => [element('p', { class: 'q-repeats' }, 'This is the latest result. ',
        element('a', { href: hashOf({ view: 'commands', node, step }), text: 'Show every repeat' }))]);
      if (this.isFollowing) {
        details.open = row === unfolded;
      }
    });
  }
}

/**
 * A running step shows the change that it waits for, or else its latest output. One that has stopped shows its last error, and prefers that of a change,
 * because many probes answer with an exit code.
 * @param {Row[]} rows
 */
function rowToUnfold(rows, status) {
  const newestFirst = rows.toSorted((one, other) => other.command.no - one.command.no);
  if (status === 'on') {
    const running = newestFirst.filter(({ command }) => command.change && !command.outcome);
    return running.find(({ command }) => isPrinting(command)) ?? running[0] ?? newestFirst.find(({ command }) => command.out || command.err);
  }
  const isLastTry = row => row === newestFirst.find(({ command }) => command.node === row.command.node && command.line === row.command.line);
  const errors = newestFirst.filter(isLastTry).filter(({ command }) => ['answered', 'unknown'].includes(tone(command)) && !command.cancelled);
  return status === 'done' ? null : errors.find(({ command }) => command.change) ?? errors[0];
}
