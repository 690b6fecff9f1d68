// The two sources of a run: the server, or the record that is embedded in a page.

import { rootActivity } from './remarks.js';

export const RETRY_MILLIS = 5000;
export const PORTION = 100;

// The URL of a path of Quiesce on this server.
export const urlOf = path => new URL(`../../${path}`, import.meta.url).href;

export class RunSource {

  constructor(run) {
    this.run = run;
    this.isRecord = false;
  }

  address(...parts) {
    return urlOf(`runs/${[this.run, ...parts].map(encodeURIComponent).join('/')}`);
  }

  live(query = {}) {
    return fetchJson(`${this.address('live')}?${new URLSearchParams(query)}`);
  }

  // Returns a portion of the matching commands, newest first, and the count of all matches.
  commands(filter, bounds) {
    return fetchJson(`${this.address('commands')}?${new URLSearchParams({ ...filter, limit: PORTION, ...bounds })}`);
  }

  async diagram(definition) {
    return (await fetchOk(this.address('diagram', definition), 'application/xml')).text();
  }

  // The page of the run, as a document in which no script runs.
  async page() {
    return new DOMParser().parseFromString(await (await fetchOk(this.address(), 'text/html')).text(), 'text/html');
  }

  plan() {
    return fetchJson(this.address('plan.json'));
  }

  // The commands of these activities of the runbook's diagram, with repeats as one row.
  stepCommands(activities, filter) {
    return fetchJson(`${this.address('steps', activities.join(','))}?${new URLSearchParams(filter)}`);
  }

  result(number) {
    return fetchJson(this.address('results', number));
  }

  shownValues(decision) {
    return fetchJson(this.address('decisions', decision));
  }

  // The standard input of a command.
  async input(command) {
    return (await fetchOk(this.address('commands', command.no, 'in'), 'text/plain')).text();
  }

  // Returns the server's message.
  async post(path, values = {}, query = {}) {
    const request = { method: 'POST', headers: { 'Content-Type': 'application/json' }, body: JSON.stringify(values) };
    const url = Object.assign(new URL(this.address(...path)), { search: new URLSearchParams(query) });
    return (await fetchJson(url.href, request)).text;
  }

  // The time up to which running steps are measured, in milliseconds since 1970.
  now() {
    return Date.now();
  }

  // Calls onUpdate with the run now and after each change, until it has ended, is cleaned up and its cluster is
  // checked. Calls onError when the run cannot be loaded or shown. Returns a function that stops following.
  follow(onUpdate, onError) {
    const subscription = new RunSubscription(this, onUpdate, onError);
    return () => subscription.stop();
  }
}

// Receives the events of a run. A hidden page disconnects, because a browser allows few connections per server.
class RunSubscription {

  constructor(source, onUpdate, onError) {
    Object.assign(this, { source, onUpdate, onError });
    this.updateQueue = Promise.resolve();
    this.onVisibilityChange = () => (document.hidden ? this.disconnect() : this.connect());
    document.addEventListener('visibilitychange', this.onVisibilityChange);
    this.connect();
  }

  stop() {
    this.stopped = true;
    this.disconnect();
    document.removeEventListener('visibilitychange', this.onVisibilityChange);
  }

  connect() {
    clearTimeout(this.reconnectTimer);
    if (this.stopped || this.events || document.hidden) {
      return;
    }
    this.events = new EventSource(this.source.address('events'));
    this.events.addEventListener('open', () => this.cancelWarning());
    this.events.addEventListener('run', event => this.deliver(JSON.parse(event.data)));
    this.events.addEventListener('trouble', event => this.onError(new Error(event.data)));
    this.events.addEventListener('error', () => this.recover());
  }

  disconnect() {
    clearTimeout(this.reconnectTimer);
    this.cancelWarning();
    this.events?.close();
    this.events = null;
  }

  deliver(live) {
    this.latest = live;
    this.updateQueue = this.updateQueue.then(() => this.onUpdate(live)).catch(error => {
      this.onError(error);
      setTimeout(() => this.latest === live && this.deliver(live), RETRY_MILLIS);
    });
    if (live.run.state !== 'running' && live.kept !== 'cleaning' && live.kept !== 'stuck' && !live.cluster.checking) {
      this.stop();
    }
  }

  // The browser reopens a broken stream by itself, but gives up if the response is not a stream. A plain request
  // then gets either the run or the reason for the refusal.
  async recover() {
    if (this.events?.readyState !== EventSource.CLOSED) {
      this.warningTimer ??= setTimeout(() => this.onError(new Error('the connection to the server is lost')), RETRY_MILLIS);
      return;
    }
    this.disconnect();
    try {
      this.deliver(await this.source.live());
    } catch (error) {
      this.onError(error);
    }
    this.reconnectTimer = setTimeout(() => this.connect(), RETRY_MILLIS);
  }

  cancelWarning() {
    clearTimeout(this.warningTimer);
    this.warningTimer = null;
  }
}

// Reads a run from its record, without any request.
export class RecordSource {

  constructor(record) {
    this.record = record;
    this.isRecord = true;
    this.newestFirst = [...record.commands].reverse();
    this.ofChildren = (record.children ?? []).flatMap(({ turn, commands }) => commands.map(command => ({ ...command, turn })));
  }

  async live({ drain = null } = {}) {
    const { run, drains } = this.record;
    const chosen = drains.find(each => each.name === drain) ?? drains.at(-1) ?? null;
    return { ...run, drain: chosen, commands: this.newestFirst.slice(0, PORTION) };
  }

  async commands({ text = '', node = '', step = '', how = '', changed = '', turn }, { limit = PORTION, before = Infinity } = {}) {
    const searchText = text.trim().toLowerCase();
    const hasText = ({ line, detail, out, err }) =>
      [line, detail, out?.text, err?.text].some(each => each?.toLowerCase().includes(searchText));
    const all = turn === undefined ? this.newestFirst : [...this.newestFirst, ...this.ofChildren].sort((one, other) => other.no - one.no);
    const matches = all.filter(command => (!node || command.node === node)
      && (!turn || command.turn === turn)
      && (!step || command.step === step)
      && (!how || how === tone(command))
      && (!changed || command.change === (changed === 'yes'))
      && hasText(command));
    return { commands: matches.filter(command => command.no < before).slice(0, limit), count: matches.length };
  }

  async diagram(definition) {
    const diagram = this.record.diagrams[definition];
    if (!diagram) throw new Error('it was deleted with its deployment.');
    return diagram;
  }

  async stepCommands(activities, { page, ...filter }) {
    const rows = new Map();
    for (const command of (await this.commands(filter, { limit: Infinity })).commands) {
      if (activities.includes(rootActivity(command.step, command.instance, this.record.run.instances))) {
        const key = JSON.stringify(['node', 'step', 'line', 'outcome', 'exit', 'cancelled'].map(name => command[name]));
        const row = rows.get(key) ?? { command, times: 0 };
        rows.set(key, { ...row, first: command.no, times: row.times + 1 });
      }
    }
    const end = (page + 1) * PORTION;
    const count = [...rows.values()].reduce((sum, row) => sum + row.times, 0);
    return { rows: [...rows.values()].slice(end - PORTION, end).sort((one, other) => one.first - other.first), hasEarlier: rows.size > end, count };
  }

  async result(number) {
    return this.record.results.find(result => result.no === number);
  }

  async plan() {
    return this.record.plan?.body.view;
  }

  async shownValues(decision) {
    return this.record.shown[decision];
  }

  async input(command) {
    return [...this.record.inputs, ...this.record.inputsOfChildren ?? []].find(given => given.sha256 === command.input.sha256).text;
  }

  // A record has only the names, sizes and digests of these files; the server has their content.
  reportFiles(number, masked) {
    return this.record.reportFiles.filter(file => file.report === number && file.masked === masked);
  }

  // Running steps are measured up to the time when the record was made.
  now() {
    return Date.parse(this.record.made);
  }

  follow(onUpdate, onError) {
    this.live().then(onUpdate).catch(onError);
  }
}

// Classifies the outcome of a command. 'unknown' means sent without an answer: it may or may not have taken effect.
export function tone(command) {
  if (!command.outcome) {
    return 'underway';
  }
  if (command.outcome === 'exited') {
    return command.exit === 0 ? 'fine' : 'answered';
  }
  return command.outcome === 'not started' ? 'answered' : 'unknown';
}

export async function fetchJson(address, request) {
  return (await fetchOk(address, 'application/json', request)).json();
}

// Throws an error that has the `status` of a refusal.
async function fetchOk(address, accept, request = {}) {
  const headers = { Accept: accept, 'X-Requested-With': 'quiesce', ...request.headers };
  const response = await fetch(address, { ...request, headers });
  if (!response.ok) {
    const body = await response.json().catch(() => ({}));
    throw Object.assign(new Error(body.message ?? `the server answered ${response.status}`),
      { status: response.status });
  }
  return response;
}
