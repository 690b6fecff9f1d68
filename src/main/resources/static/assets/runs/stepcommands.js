// Lists the commands of one step in the order in which they were sent: its changes, and then its checks as one folded
// row. Repeated polls are one row.

import { CommandRows, inWords, isPrinting, progressOf, result, withPlainLineEnds } from './commands.js';
import { element, setOptions, setText, show, showText, syncChildren } from './elements.js';
import { tone } from './source.js';
import { addressed, hashOf } from './views.js';
import { counted } from './words.js';

/** @typedef {{first: number, times: number, command: object}} Row */

const FAILURE_LINES = 3;
const ROWS_IN_VIEW = 3;

// A probe that is named after its task, such as "Patch hosts", would read like a change.
const labelOf = command => (command.kind === 'read' ? command.name ?? command.sentence : inWords(command));

// The failed command may stand far down in the list, so the end of its output is repeated above it.
function failureOf(command) {
  const endOf = stream => (stream?.end ?? stream?.text)?.trim();
  const output = withPlainLineEnds(endOf(command.err) || endOf(command.out) || command.detail).split('\n').slice(-FAILURE_LINES);
  return [`Last error, on ${command.node}: ${inWords(command)} (${result(command)})`, ...output].join('\n');
}

// The changes or the checks of a step, one page at a time.
class Pages {
  page = 0;
  list = element('div', { class: 'q-commands' });

  /** @param {'yes'|'no'} changed @param {() => void} onTurn */
  constructor(changed, onTurn) {
    const button = (text, step) => element('button', { type: 'button', text, hidden: true, onclick: () => {
      this.page += step;
      onTurn();
    } });
    Object.assign(this, { changed, earlier: button('Earlier commands', 1), later: button('Later commands', -1) });
    this.parts = [this.earlier, this.list, this.later];
  }

  showButtons({ hasEarlier }) {
    show(this.earlier, hasEarlier);
    show(this.later, this.page > 0);
  }
}

export class StepCommands {
  changes = new Pages('yes', () => this.reload());
  checks = new Pages('no', () => this.reload());
  node = element('select', { onchange: () => {
    [this.changes, this.checks].forEach(pages => { pages.page = 0; });
    this.reload();
  } });
  head = element('div', { class: 'q-head', hidden: true }, element('h3', { text: 'Commands' }),
    element('label', { class: 'q-small' }, 'Node ', this.node));
  failure = element('p', { class: 'q-warn q-reason', hidden: true });
  message = element('p', { class: 'q-quiet', hidden: true });
  reason = element('div', { class: 'q-commands' });
  foldedChecks = element('details', { class: 'q-checks-of-step', hidden: true }, element('summary'), ...this.checks.parts);
  // Until the reader clicks in a list, it unfolds the command that matters most.
  isFollowing = true;

  /** @param {HTMLElement} host */
  constructor(host, source) {
    this.source = source;
    this.rows = new CommandRows(source, labelOf);
    [this.changes.list, this.reason].forEach(list => list.addEventListener('click', () => { this.isFollowing = false; }));
    host.append(this.failure, this.head, this.message, ...this.changes.parts, this.reason, this.foldedChecks);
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

  reload() {
    this.load().catch(error => showText(this.message, `The commands could not be loaded: ${error.message}`));
  }

  async load() {
    const request = Promise.all([this.changes, this.checks].map(({ changed, page }) =>
      this.source.stepCommands(this.step.activities, { node: this.node.value, changed, page })));
    this.latestRequest = request;
    const [changes, checks] = await request;
    if (request === this.latestRequest) {
      const isEmpty = changes.count + checks.count === 0;
      showText(this.message, isEmpty && this.node.value ? 'No commands.' : null);
      show(this.head, !isEmpty || Boolean(this.node.value));
      show(this.foldedChecks, checks.count > 0);
      setText(this.foldedChecks.firstChild, counted(checks.count, 'check', 'checks'));
      this.changes.showButtons(changes);
      this.checks.showButtons(checks);
      this.showRows(changes.rows, checks.rows);
    }
  }

  /** @param {Row[]} changes @param {Row[]} checks */
  showRows(changes, checks) {
    const { status } = this.step;
    const [newestChanges, newestChecks] = [changes, checks].map(rows => rows.toSorted((one, other) => other.command.no - one.command.no));
    const failed = ['on', 'done'].includes(status) ? null : newestChanges.find(row => isLastError(row, newestChanges));
    const change = failed ?? runningChange(newestChanges) ?? addressedChange(newestChanges);
    const reason = change || status === 'done' ? null : reasonAmong(newestChecks, status);
    showText(this.failure, changes.indexOf(failed) >= ROWS_IN_VIEW ? failureOf(failed.command) : null);
    this.fill(this.changes.list, changes, change);
    this.fill(this.reason, reason ? [reason] : [], reason);
    this.fill(this.checks.list, checks);
  }

  /** @param {Row[]} rows @param {Row|null} [unfolded] without it, all stay as the reader has left them */
  fill(list, rows, unfolded) {
    syncChildren(list, rows, row => row.first, () => element('details'), (details, row) => {
      const { node, step } = row.command;
      this.rows.fill(details, row.command, row.times, () => [element('p', { class: 'q-repeats' }, 'This is the latest result. ',
        element('a', { href: hashOf({ view: 'commands', node, step }), text: 'Show every repeat' }))]);
      if (this.isFollowing && list !== this.checks.list) {
        details.open = row === unfolded;
      }
    });
  }
}

// In each of these functions, the newest row comes first.

/** @param {Row[]} rows */
function runningChange(rows) {
  const running = rows.filter(({ command }) => !command.outcome);
  return running.find(({ command }) => isPrinting(command)) ?? running[0];
}

/** The link of a node's stage asks for the output of that stage. @param {Row[]} rows */
function addressedChange(rows) {
  const { step, output } = addressed();
  return output && (rows.find(({ command }) => command.step === step) ?? rows[0]);
}

/** @param {Row} row @param {Row[]} rows */
function isLastError(row, rows) {
  const { command } = row;
  return ['answered', 'unknown'].includes(tone(command)) && !command.cancelled
    && row === rows.find(other => other.command.node === command.node && other.command.line === command.line);
}

/**
 * A wait repeats the check that it waits for. A failure ends its task with the check that failed; any earlier exit code
 * was an answer, such as "not running".
 * @param {Row[]} rows
 */
function reasonAmong(rows, status) {
  const endsTask = row => row === rows.find(({ command }) => command.step === row.command.step && command.node === row.command.node);
  return status === 'on'
    ? rows.find(row => row.times > 1 && endsTask(row) && (row.command.out || row.command.err))
    : rows.find(row => isLastError(row, rows) && (endsTask(row) || tone(row.command) === 'unknown'));
}
