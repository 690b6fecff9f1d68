// The two sources of a run: the server, or the record that is embedded in a page.

const RETRY_MILLIS = 5000;

export class RunSource {

  // root: the URL of Quiesce on this server, ending in a slash
  constructor(root, run) {
    this.root = root;
    this.run = run;
    this.isRecord = false;
  }

  resolve(path) {
    return new URL(path, new URL(this.root, location.href)).href;
  }

  address(...parts) {
    return this.resolve(`runs/${[this.run, ...parts].map(encodeURIComponent).join('/')}`);
  }

  async live({ drain = null } = {}) {
    return (await fetchOk(this.address('live') + (drain === null ? '' : `?${new URLSearchParams({ drain })}`))).json();
  }

  // Returns a portion of the matching commands, newest first, and the count of all matches.
  async commands(filter, { limit = 100, before = null } = {}) {
    const query = new URLSearchParams({ ...filter, limit });
    if (before !== null) {
      query.set('before', before);
    }
    return (await fetchOk(this.address('commands') + `?${query}`)).json();
  }

  async diagram(definition) {
    return (await fetchOk(this.address('diagram', definition), 'application/xml')).text();
  }

  async shownValues(decision) {
    return (await fetchOk(this.address('decisions', decision))).json();
  }

  // The standard input of a command.
  async input(command) {
    return (await fetchOk(this.address('commands', command.no, 'in'), 'text/plain')).text();
  }

  outputUrl(number, stream) {
    return this.address('commands', number, stream);
  }

  reportUrl(number, ending, masked) {
    return this.address('reports', `${number}.${ending}`) + (masked ? '?masked=true' : '');
  }

  taskUrl(id) {
    return this.resolve(`camunda/app/tasklist/default/#/?task=${encodeURIComponent(id)}`);
  }

  abort(reason) {
    return this.post('abort', reason);
  }

  retry() {
    return this.post('retry');
  }

  giveBack(reason) {
    return this.post('give-back', reason);
  }

  async post(action, reason) {
    const response = await fetchOk(this.address(action), 'application/json', {
      method: 'POST',
      headers: { 'Content-Type': 'application/json' },
      body: JSON.stringify({ reason }),
    });
    return (await response.json()).text;
  }

  // The time up to which running steps are measured, in milliseconds since 1970.
  now() {
    return Date.now();
  }

  // Calls onUpdate with the run now and after each change, until it has ended and is cleaned up. Calls onError when
  // the run cannot be loaded or shown. Returns a function that stops following.
  follow(onUpdate, onError) {
    const subscription = new RunSubscription(this, onUpdate, onError);
    subscription.start();
    return () => subscription.stop();
  }
}

// Receives the events of a run. A hidden page disconnects, because a browser allows few connections per server.
class RunSubscription {

  constructor(source, onUpdate, onError) {
    this.source = source;
    this.onUpdate = onUpdate;
    this.onError = onError;
    this.events = null;
    this.reconnectTimer = null;
    this.warningTimer = null;
    this.stopped = false;
    this.updateQueue = Promise.resolve();
    this.latest = null;
    this.onVisibilityChange = () => (document.hidden ? this.disconnect() : this.connect());
  }

  start() {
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
    if (live.run.state !== 'running' && live.kept !== 'cleaning' && live.kept !== 'stuck') {
      this.stop();
    }
  }

  // The browser reopens a broken stream by itself, but gives up if the response is not a stream. A plain request
  // then gets either the run or the reason for the refusal.
  async recover() {
    if (this.events?.readyState !== EventSource.CLOSED) {
      this.warningTimer ??= setTimeout(() => this.onError(new Error('the line to the server is broken')), RETRY_MILLIS);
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
  }

  async live({ drain = null } = {}) {
    const { run, drains } = this.record;
    const chosen = drains.find(each => each.name === drain) ?? drains[drains.length - 1] ?? null;
    return { ...run, drain: chosen, commands: this.newestFirst.slice(0, 100) };
  }

  async commands({ text = '', node = '', step = '', how = '' }, { limit = 100, before = Infinity } = {}) {
    const searchText = text.trim().toLowerCase();
    const hasText = ({ line, detail, out, err }) =>
      [line, detail, out?.text, err?.text].some(each => each?.toLowerCase().includes(searchText));
    const matches = this.newestFirst.filter(command => (!node || command.node === node)
      && (!step || command.step === step)
      && (!how || tone(command) === how)
      && hasText(command));
    const commands = matches.filter(command => command.no < (before ?? Infinity)).slice(0, limit);
    return { commands, count: matches.length };
  }

  async diagram(definition) {
    const diagram = this.record.diagrams[definition];
    if (!diagram) throw new Error('it was deleted with its deployment.');
    return diagram;
  }

  async shownValues(decision) {
    return this.record.shown[decision];
  }

  async input(command) {
    return this.record.inputs.find(given => given.sha256 === command.input.sha256).text;
  }

  outputUrl() {
    return null;
  }

  // A record has only the names, sizes and digests of these files; the server has their content.
  reportFiles(number, masked) {
    return this.record.reportFiles.filter(file => file.report === number && file.masked === masked);
  }

  taskUrl() {
    return null;
  }

  // Running steps are measured up to the time when the record was made.
  now() {
    return Date.parse(this.record.made);
  }

  follow(onUpdate, onError) {
    this.live().then(onUpdate).catch(onError);
    return () => {};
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

class HttpError extends Error {

  constructor(status, message) {
    super(message);
    this.status = status;
  }
}

export async function fetchOk(address, accept = 'application/json', options = {}) {
  const response = await fetch(address, {
    credentials: 'same-origin',
    ...options,
    headers: { Accept: accept, 'X-Requested-With': 'quiesce', ...options.headers },
  });
  if (!response.ok) {
    const body = await response.json().catch(() => ({}));
    throw new HttpError(response.status, body.message ?? `the server answered ${response.status}`);
  }
  return response;
}
