// Lists the commands of a run, newest first. Each one unfolds to show its output.

import { element, syncChildren, setText } from './elements.js';
import { lazyDetails } from './folded.js';
import { tone } from './source.js';
import { bytes, clock, duration, moment } from './words.js';

// The server sends at most this many commands at once. If more are needed, the list starts afresh to avoid a gap.
const MAX_PORTION = 200;
// The server counts the commands and lists them in two queries, between which more may be sent.
const OVERLAP = 10;
// How many pixels above the end of an output a reader still counts as following it.
const SCROLL_SLACK = 8;
const PROBE = /^\s*(?:section|ask) [a-z][a-z0-9-]* (?:timeout -s KILL \d+ )?(.+)$/;

const POWER_REQUESTS = {
  'power state': 'Ask the BMC for the power state', 'power uuid': 'Ask the BMC which host it controls',
  'power on': 'Power on through the BMC', 'power force-off': 'Cut the power through the BMC',
};

const REATTACHED = {
  engine: 'the engine had stopped', connection: 'the connection was lost', retry: 'the step was retried', upgrade: 'Quiesce was upgraded',
};

export class CommandList {

  list = element('div', { class: 'q-commands' });
  empty = element('p', { class: 'q-quiet', text: 'No command has been sent yet.' });
  known = new Map();
  // The total on the server, of which the list may show only some. Null until the server has told it.
  count = null;
  // Grows with each replace(), so that responses to earlier requests can be dropped.
  generation = 0;

  // unfoldsRunning: whether a change unfolds by itself when it begins to print
  constructor(host, source, { unfoldsRunning = false } = {}) {
    Object.assign(this, { source, unfoldsRunning });
    this.rows = new CommandRows(source);
    host.append(this.empty, this.list);
  }

  // Adds new commands and updates known ones.
  update(commands) {
    commands.forEach(command => this.known.set(command.no, command));
    const all = [...this.known.values()].sort((one, other) => other.no - one.no);
    this.empty.hidden = all.length > 0;
    syncChildren(this.list, withRepeatsFolded(all), ([command]) => command.no, () => element('details'),
      (details, [command, ...earlier]) => {
        if (this.unfoldsRunning && isPrinting(command) && !details.dataset.unfolded) {
          details.dataset.unfolded = 'yes';
          details.open = true;
        }
        this.rows.fill(details, command, earlier.length + 1, () => earlier.map(each => this.rows.fill(element('details'), each)));
      });
  }

  replace(commands, count = null) {
    this.generation += 1;
    this.known.clear();
    this.count = count;
    this.update(commands);
  }

  // Updates the list from a run. The run carries only its newest commands, so other changed ones are fetched.
  async take(live) {
    const running = [...this.known.values()].filter(command => !command.ended).map(command => command.no);
    const oldestRunning = Math.min(...running);
    const added = this.count === null ? 0 : live.commandCount - this.count;
    const changed = added + [...this.known.keys()].filter(number => number >= oldestRunning).length;
    const limit = this.count === null ? 0 : Math.min(changed + OVERLAP, live.commandCount);
    const before = (live.commands[0]?.no ?? 0) + 1;
    const commands = limit > live.commands.length ? await this.fetchPortion({}, { limit, before }) : live.commands;
    if (commands === null) {
      return;
    }
    if (limit > MAX_PORTION) {
      this.known.clear();
    }
    this.count = live.commandCount;
    this.rows.runEndedAt = live.run.ended ? Date.parse(live.run.ended) : null;
    this.update([...commands, ...(live.running ?? []).filter(({ no }) => this.known.has(no))]);
  }

  async loadOlder(filter = {}) {
    const commands = await this.fetchPortion(filter, { before: Math.min(...this.known.keys()) });
    if (commands !== null) {
      this.update(commands);
    }
  }

  // Returns null if the list was replaced during the request.
  async fetchPortion(filter, bounds) {
    const { generation } = this;
    const { commands } = await this.source.commands(filter, bounds);
    return generation === this.generation ? commands : null;
  }
}

// Updates the durations of the running commands.
export function tickCommands(root) {
  root.querySelectorAll('.q-command.q-underway').forEach(details =>
    setText(details.querySelector('.q-took'), duration(Math.max(0, Date.now() - Date.parse(details.dataset.sent)))));
}

// Draws a command as a row that unfolds.
export class CommandRows {
  runEndedAt = null;

  // label: gives the words before a command's line
  constructor(source, label = inWords) {
    Object.assign(this, { source, label });
  }

  // repeats: builds what follows the output of a command that was sent several times
  fill(details, command, times = 1, repeats = () => []) {
    const signature = `${command.no} ${command.outcome} ${command.ended} ${this.runEndedAt} ${times} ${progressOf(command)}`;
    if (details.dataset.signature !== signature) {
      const input = details.dataset.no === String(command.no) ? details.querySelector('.q-more') : null;
      const scrolledUp = new Map([...details.querySelectorAll(':scope > .q-inside > pre')]
        .filter(pre => pre.scrollTop + pre.clientHeight < pre.scrollHeight - SCROLL_SLACK).map(pre => [pre.className, pre.scrollTop]));
      Object.assign(details.dataset, { signature, no: command.no, sent: command.sent });
      details.className = `q-command q-${command.cancelled ? 'cancelled' : tone(command)} ${command.change ? 'q-change' : 'q-read'}`;
      details.replaceChildren(this.summary(command, times), this.body(command, input), ...(times > 1 ? repeats() : []));
      details.ontoggle = () => command.change && showEnds(details, scrolledUp);
      details.ontoggle();
    }
    return details;
  }

  elapsedText(command) {
    return duration(command.millis ?? Math.max(0, (this.runEndedAt ?? this.source.now()) - new Date(command.sent)));
  }

  summary(command, times) {
    const cell = (className, text, title) => element('span', { class: className, text, title });
    return element('summary', {},
      cell('q-at', clock(command.sent), moment(command.sent)),
      cell('q-node', command.node),
      cell('q-kind', kindOf(command)),
      element('span', { class: 'q-what' },
        cell('q-step', [this.label(command), times > 1 && `ran ${times} times`].filter(Boolean).join(', ')), ' ',
        cell('q-line', inOneRow(command.line))),
      cell('q-result', this.runEndedAt && !command.outcome ? 'result unknown' : result(command)),
      cell('q-took', this.elapsedText(command)));
  }

  // Reuses existingInput, because the reader may have unfolded it.
  body(command, existingInput) {
    const { stepName, no, person, sent } = command;
    const origin = `${stepName} · no. ${no} · for ${person} · sent ${moment(sent)}`;
    const printedNothing = command.ended && !command.out && !command.err;
    return element('div', { class: 'q-inside' },
      element('p', { class: 'q-quiet', text: origin }),
      element('pre', { class: 'q-sent', tabindex: '0', 'aria-label': 'Command line', text: command.line }),
      command.input ? existingInput ?? this.input(command) : null,
      ...(command.reattached ?? []).map(({ at, cause }) =>
        element('p', { class: 'q-quiet', text: `Reattached at ${clock(at)}, after ${REATTACHED[cause]}. It was not started again.` })),
      command.detail ? element('p', { class: 'q-detail', text: command.detail }) : null,
      ...this.output('Output', command, 'out'),
      ...this.output('Errors', command, 'err'),
      printedNothing ? element('p', { class: 'q-quiet', text: 'No output.' }) : null);
  }

  input(command) {
    const { bytes: size, sha256 } = command.input;
    return lazyDetails(`Input, ${bytes(size)}`, this.source, async () => element('pre', {
      class: 'q-in', tabindex: '0', 'aria-label': 'Input', text: await this.source.input(command),
    }), { hint: `SHA-256: ${sha256}` });
  }

  output(title, command, stream) {
    const output = command[stream];
    if (!output) {
      return [];
    }
    const pre = text => element('pre', { class: `q-${stream}`, tabindex: '0', 'aria-label': title, text: withPlainLineEnds(text) });
    if (!command.outcome) {
      return [element('p', { class: 'q-stream', text: `${title} so far, ${bytes(output.bytes)}${output.cut ? ', the latest lines' : ''}` }), pre(output.text)];
    }
    const hint = `SHA-256 of the full output: ${output.sha256 || 'not known, the node did not keep it'}`;
    const caption = `${title}, ${bytes(output.bytes)}${output.cut ? ', shortened' : ''} `;
    const href = this.source.isRecord ? null : this.source.address('commands', command.no, stream);
    const link = output.cut ? element('a', { href, text: 'show the full output' }) : null;
    return [
      element('p', { class: 'q-stream', title: hint }, caption, link),
      pre(output.end ? `${output.text}\n…\n${output.end}` : output.text),
    ];
  }
}

// A change prints its result last, so its output shows its end unless the reader has scrolled away from it.
function showEnds(details, scrolledUp) {
  details.querySelectorAll(':scope > .q-inside > :is(.q-out, .q-err)').forEach(pre => {
    pre.scrollTop = scrolledUp.get(pre.className) ?? pre.scrollHeight;
  });
}

// Programs that write to a terminal, such as dpkg, end their lines with CRLF. Any other carriage return stays visible.
export const withPlainLineEnds = output => output.replaceAll('\r\n', '\n');

export const isPrinting = command => command.change && !command.outcome && Boolean(command.out || command.err);

// Differs whenever a running change has something new to show.
export const progressOf = ({ out, err, detail, reattached }) => [out?.bytes, err?.bytes, detail, reattached?.length].join();

export const kindOf = command => (command.change ? 'Change' : 'Read-only');

export function inWords({ kind, line, name, sentence, stepName, change, exit, out, err }) {
  const done = [out, err].flatMap(output => [...(output?.text ?? '').matchAll(/^done: (.+)$/gm)].map(found => found[1]));
  if (change && exit === 0 && done.length > 0) {
    return done.join(' ');
  }
  if (name) {
    return name;
  }
  // Older records have no names.
  if (kind === 'last_act') {
    return 'Shut the node down';
  }
  return (kind === 'power' && POWER_REQUESTS[line]) || sentence || stepName;
}

// Groups the repeats of a change, such as the polls of a flush, the newest first. Those that ended in another way stay apart.
function withRepeatsFolded(newestFirst) {
  const groups = new Map();
  for (const command of newestFirst) {
    const { change, no, node, step, line, input, outcome, exit } = command;
    const key = change ? JSON.stringify([node, step, line, input?.sha256, outcome, exit]) : no;
    groups.set(key, [...groups.get(key) ?? [], command]);
  }
  return [...groups.values()];
}

// Shortens a script to one row: its probes if it has any, else its first line apart from the PATH setting.
export function inOneRow(line) {
  const lines = line.split('\n');
  const probes = lines.flatMap(each => PROBE.exec(each)?.[1] ?? []);
  if (probes.length > 0) {
    return probes.join('; ');
  }
  const [first, ...more] = lines.filter(each => each.trim() !== '' && !/^PATH=.*export PATH;?$/.test(each));
  return more.length > 0 ? `${first} …` : first ?? line;
}

export function result(command) {
  if (command.cancelled) {
    return 'cancelled, effect unknown';
  }
  if (!command.outcome) {
    return command.ended ? '' : 'running';
  }
  return command.outcome === 'exited' ? `exit ${command.exit}` : command.outcome;
}
