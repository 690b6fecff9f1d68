// Builds a plugin tab about a run for Camunda's Tasklist or Cockpit.

import { element, showText } from './elements.js';
import { fetchJson, RETRY_MILLIS, RunSource, urlOf } from './source.js';
import { loadStyle } from './vendored.js';

// lookupPath(context): gives the path at which the server names the run; Camunda supplies the context
// fill(host, source, instance, showError, context): renders the run and returns a function that stops its updates;
//   showError(null) clears the error
// priority: the tab with the highest comes first
export function runTab({ id, pluginPoint, label, priority = 900, lookupPath, fill }) {
  let tab = null;
  return {
    id,
    pluginPoint,
    priority,
    properties: { label },
    render(node, context) {
      tab?.close();
      tab = new OpenTab(node, context, lookupPath, fill);
      tab.load();
    },
    unmount() {
      tab?.close();
      tab = null;
    },
  };
}

class OpenTab {

  constructor(node, context, lookupPath, fill) {
    loadStyle('runs/run.css');
    Object.assign(this, { context, lookupPath, fill });
    this.trouble = element('p', { class: 'q-warn', role: 'alert', hidden: true });
    this.host = element('div', { class: 'q-run q-light' }, this.trouble);
    node.replaceChildren(this.host);
  }

  async load() {
    try {
      const { run, instance } = await fetchJson(urlOf(this.lookupPath(this.context)));
      if (!this.closed) {
        this.showRun(run, instance);
      }
    } catch (error) {
      if (error.status === 403 || error.status === 404) {
        showText(this.trouble, error.message);
        return;
      }
      this.showError(error);
      this.retryTimer = this.closed ? null : setTimeout(() => this.load(), RETRY_MILLIS);
    }
  }

  showRun(run, instance) {
    this.showError(null);
    const source = new RunSource(run);
    this.stopUpdates = this.fill(this.host, source, instance, error => this.showError(error), this.context);
    this.host.append(element('p', {},
      element('a', { href: source.address(), target: '_blank', rel: 'noopener', text: 'Open the run' })));
  }

  showError(error) {
    showText(this.trouble, error && `The run cannot be loaded: ${error.message}. Trying again.`);
  }

  close() {
    this.closed = true;
    clearTimeout(this.retryTimer);
    this.stopUpdates?.();
  }
}
