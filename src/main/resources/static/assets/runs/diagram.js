// Shows the diagrams of a run, one tab per process instance, with the current position and the path taken. A click on a
// call activity opens the called process.

import { element, syncChildren, setText } from './elements.js';
import { callChain, leftOutIn, rootActivity } from './remarks.js';
import { loadDiagramViewer } from './vendored.js';

// Room for labels and badges around a diagram, in its own units.
const MARGIN = 50;

// More node names would make a tab too wide.
const MAX_NODES_IN_TITLE = 2;

let diagramCount = 0;

export class RunDiagram {

  // only: the id of the one process instance to show beside the root, for pages with little room
  // onSelect: takes over clicks on boxes; it gets the activity of the root process that is, or has called, the box
  constructor(host, source, { only = null, onSelect = null } = {}) {
    this.onSelect = onSelect;
    this.source = source;
    this.only = only;
    this.chosenId = only;
    this.number = ++diagramCount;
    this.tabs = element('div', { class: 'q-tabs', role: 'tablist', 'aria-label': 'The runbook and its phases' });
    this.tabs.addEventListener('keydown', event => this.switchTabByKey(event));
    this.canvas = element('div', { class: 'q-canvas', role: 'tabpanel', id: `q-panel-${this.number}` });
    this.summary = element('p', { class: 'q-where', 'aria-live': 'polite' });
    const frame = element('div', { class: 'q-diagram' }, this.canvas, this.buttons());
    host.append(this.tabs, this.summary, frame, legend());
    this.xml = {};
    this.drawnDefinition = null;
    this.marked = [];
    this.drawQueue = Promise.resolve();
  }

  buttons() {
    const button = (text, label, act) => element('button', {
      type: 'button', 'aria-label': label, title: label, text,
      onclick: () => this.viewer && act(this.viewer.get('canvas')),
    });
    const zoomBy = factor => canvas => canvas.zoom(clamp(canvas.zoom() * factor, 0.2, 4), 'auto');
    return element('div', { class: 'q-zoom' },
      button('+', 'Zoom in', zoomBy(1.25)),
      button('−', 'Zoom out', zoomBy(0.8)),
      button('⤢', 'Show the whole diagram', canvas => canvas.zoom('fit-viewport', 'auto')),
      button('◎', 'Show the current step', canvas => this.goToToken(canvas, true)));
  }

  switchTabByKey(event) {
    const tabs = [...this.tabs.children];
    const at = tabs.indexOf(document.activeElement);
    const to = { ArrowRight: at + 1, ArrowLeft: at - 1, Home: 0, End: tabs.length - 1 }[event.key];
    if (to !== undefined && at >= 0) {
      event.preventDefault();
      const tab = tabs[(to + tabs.length) % tabs.length];
      tab.focus();
      tab.click();
    }
  }

  // Opens the process that this activity called last, if any.
  openCalledProcess(activity) {
    const called = this.calledBy(this.canvas.dataset.instance).findLast(each => each.calledFrom === activity);
    if (called) {
      this.chosenId = called.id;
      this.render();
    }
  }

  calledBy(instance) {
    return this.instances.filter(each => each.parent === instance);
  }

  update(live) {
    this.live = live;
    this.instances = live.instances.filter(
      instance => !this.only || instance.id === live.run.id || instance.id === this.only);
    this.render();
  }

  render() {
    const instance = this.currentInstance();
    this.renderTabs(instance);
    this.canvas.setAttribute('aria-labelledby', `q-tab-${this.number}-${instance.id}`);
    if (this.selectedId !== instance.id) {
      this.selectedId = instance.id;
      this.reveal(this.tabs.querySelector('[aria-selected=true]'));
    }
    // Drawings are queued: a diagram must not be marked while another one is being drawn.
    this.drawQueue = this.drawQueue.then(() => this.draw(instance)).catch(error => {
      setText(this.summary, `The diagram cannot be shown: ${error.message}`);
    });
  }

  renderTabs(current) {
    const titles = instanceTitles(this.instances, this.live.spans);
    const newTab = ({ id }) => element('button', {
      type: 'button', role: 'tab', 'aria-controls': this.canvas.id, id: `q-tab-${this.number}-${id}`,
      'data-instance': id,
      onclick: () => { this.chosenId = id; this.render(); },
    });
    syncChildren(this.tabs, this.instances, instance => instance.id, newTab, (tab, { id, ended }) => {
      setText(tab, titles.get(id));
      tab.setAttribute('aria-selected', String(id === current.id));
      tab.tabIndex = id === current.id ? 0 : -1;
      tab.classList.toggle('q-on', !ended);
    });
  }

  // Scrolls only the tab bar; scrollIntoView() would move the page too.
  reveal(tab) {
    const all = this.tabs.getBoundingClientRect();
    const one = tab.getBoundingClientRect();
    this.tabs.scrollLeft += Math.max(0, one.right - all.right) - Math.max(0, all.left - one.left);
  }

  // The instance that the reader chose, else one that is stuck, else the root.
  currentInstance() {
    const chosen = this.instances.find(each => each.id === this.chosenId);
    return chosen ?? this.instances.findLast(each => each.incidents.length > 0) ?? this.instances[0];
  }

  async draw(instance) {
    const BpmnJS = await loadDiagramViewer();
    const definition = instance.runbook.id;
    if (this.drawnDefinition !== definition) {
      this.xml[definition] ??= await this.source.diagram(definition);
      this.viewer ??= this.newViewer(BpmnJS);
      this.marked = [];
      await this.viewer.importXML(this.xml[definition]);
      this.drawnDefinition = definition;
      this.shownPosition = null;
    }
    this.mark(instance);
    this.canvas.dataset.instance = instance.id;
    const position = instance.id + instance.active.join();
    if (this.shownPosition !== position && this.canvas.clientWidth > 0) {
      const canvas = this.viewer.get('canvas');
      const isNewDiagram = this.shownPosition === null;
      if (isNewDiagram) {
        this.resetView(canvas);
      }
      this.goToToken(canvas, isNewDiagram);
      this.shownPosition = position;
    }
  }

  newViewer(BpmnJS) {
    const viewer = new BpmnJS({
      container: this.canvas,
      bpmnRenderer: {
        defaultFillColor: 'var(--q-shape)', defaultStrokeColor: 'var(--q-quiet)', defaultLabelColor: 'var(--q-ink)',
      },
      // The wheel scrolls the page; the buttons zoom.
      zoomScroll: { enabled: false },
    });
    viewer.on('element.click', ({ element: { id, type } }) => {
      if (!this.onSelect) {
        this.openCalledProcess(id);
      } else if (/Task$|CallActivity$/.test(type)) {
        this.onSelect(rootActivity(id, this.canvas.dataset.instance, this.live.instances));
      }
    });
    return viewer;
  }

  shape(id) {
    return this.viewer.get('elementRegistry').get(id);
  }

  mark(instance) {
    const canvas = this.viewer.get('canvas');
    const incidents = new Map(instance.incidents.map(incident => [incident.activity, incident]));
    const waiting = new Set(this.live.tasks.flatMap(task => callChain(task.activity, task.instance, this.live.instances))
      .filter(place => place.instance === instance.id).map(place => place.activity));
    const leftOut = leftOutIn(instance.id, this.live);
    const stopped = this.stoppedAt(instance);
    const markers = [...this.markers(instance, incidents, leftOut),
      ...[...waiting].map(id => [id, 'q-waits']), ...stopped.map(id => [id, 'q-stuck'])].filter(([id]) => this.shape(id));
    const signature = JSON.stringify([instance.id, markers, [...waiting], [...leftOut]]);
    if (this.signature === signature && this.marked.length > 0) {
      return;
    }
    this.signature = signature;
    this.marked.forEach(([id, name]) => canvas.removeMarker(id, name));
    this.viewer.get('overlays').clear();
    markers.forEach(([id, name]) => canvas.addMarker(id, name));
    this.marked = markers;
    for (const id of new Set([...leftOut.keys(), ...instance.active, ...incidents.keys(), ...stopped])) {
      this.addBadge(id, badgeOf(id, { incidents, waiting, active: instance.active, leftOut, stopped }));
    }
    this.describe(instance, incidents);
  }

  // Pairs of element id and CSS class.
  markers(instance, incidents, leftOut) {
    // The engine records a passed event gateway as cancelled. It counts as finished if a flow out of it was taken.
    const passed = new Set(instance.flows.map(flow => this.shape(flow.id)?.source.id));
    return [
      ...instance.finished.concat(instance.cancelled.filter(id => passed.has(id))).map(id => [id, 'q-finished']),
      ...instance.cancelled.filter(id => !passed.has(id)).map(id => [id, 'q-cancelled']),
      ...instance.flows.map(flow => [flow.id, 'q-taken']),
      ...instance.active.map(id => [id, 'q-active']),
      ...[...leftOut.keys(), ...this.endsWithRemarks(instance, leftOut)].map(id => [id, 'q-remarks']),
      ...[...incidents.keys()].map(id => [id, 'q-stuck']),
      ...[...new Set(this.calledBy(instance.id).map(each => each.calledFrom))].map(id => [id, 'q-opens']),
    ];
  }

  // The steps that were at work when a run ended without its work done.
  stoppedAt(instance) {
    const { run, answer, spans } = this.live;
    const last = spans.findLast(span => span.instance === instance.id && span.cancelled);
    return run.ended && answer.tone === 'bad' && last && !instance.parent ? [last.activity] : [];
  }

  addBadge(id, { kind, text }) {
    if (isFlowNode(this.shape(id))) {
      this.viewer.get('overlays').add(id, {
        position: { top: -20, right: 0 },
        show: { minZoom: 0.35 },
        html: element('span', { class: `q-badge q-badge-${kind}`, text }),
      });
    }
  }

  // An end event such as "Flushed" claims too much if something was left out, so it is marked too.
  endsWithRemarks(instance, leftOut) {
    const hasRemarks = leftOut.size > 0 && (instance.parent || this.live.answer.tone === 'remarks');
    const endsProcess = shape => shape?.type === 'bpmn:EndEvent' && shape.parent.type === 'bpmn:Process';
    return hasRemarks ? instance.finished.filter(id => endsProcess(this.shape(id))) : [];
  }

  describe(instance, incidents) {
    const label = id => this.shape(id)?.businessObject.name || 'a step without a name';
    const steps = instance.active.filter(id => !isWaitingPoint(this.shape(id)));
    const failures = [...incidents.values()]
      .map(incident => `${label(incident.activity)} is stuck: ${incident.text || 'the reason is not known.'}`);
    setText(this.summary, [positionSentence(instance, steps.map(label)), ...failures].join(' '));
    this.summary.classList.toggle('q-failed', failures.length > 0);
  }

  resetView(canvas) {
    const { inner } = canvas.viewbox();
    canvas.resized();
    // A large diagram is cropped, not shrunk, so that its labels stay readable.
    canvas.zoom(1);
    const { width, height } = canvas.viewbox();
    canvas.viewbox({
      x: width > inner.width ? inner.x - (width - inner.width) / 2 : inner.x - MARGIN,
      y: height > inner.height ? inner.y - (height - inner.height) / 2 : inner.y - MARGIN,
      width,
      height,
    });
  }

  // Scrolls to the run's position. A visible position is centred only on request, and only if the diagram does not fit.
  goToToken(canvas, centreIfVisible) {
    const instance = this.currentInstance();
    const leftOut = leftOutIn(instance.id, this.live).keys();
    const atWork = instance.active.filter(id => !isWaitingPoint(this.shape(id)));
    const target = [...atWork, ...instance.active, ...this.stoppedAt(instance), ...leftOut, ...instance.finished.slice(-1)]
      .map(id => this.shape(id)).find(isFlowNode);
    if (!target) {
      return;
    }
    const box = canvas.viewbox();
    const x = target.x + target.width / 2;
    const y = target.y + target.height / 2;
    const inside = x > box.x && x < box.x + box.width && y > box.y && y < box.y + box.height;
    const fits = box.inner.width <= box.width && box.inner.height <= box.height;
    if (!inside || (centreIfVisible && !fits)) {
      const left = clamp(x - box.width / 2, box.inner.x - 20, box.inner.x + box.inner.width + 20 - box.width);
      const top = clamp(y - box.height / 2, box.inner.y - 20, box.inner.y + box.inner.height + 20 - box.height);
      canvas.viewbox({ x: left, y: top, width: box.width, height: box.height });
    }
  }

  destroy() {
    this.viewer?.destroy();
    this.viewer = null;
  }
}

// The engine also waits at gateways and timers, but only steps tell a reader where the run is.
function isWaitingPoint(shape) {
  return /Gateway$|CatchEvent$/.test(shape?.type);
}

// Only arrows have waypoints.
function isFlowNode(shape) {
  return Boolean(shape) && !shape.waypoints;
}

function badgeOf(id, { incidents, waiting, active, leftOut, stopped }) {
  if (incidents.has(id)) {
    return { kind: 'stuck', text: 'stuck' };
  }
  if (stopped.includes(id)) {
    return { kind: 'stuck', text: 'stopped here' };
  }
  if (waiting.has(id)) {
    return { kind: 'waits', text: 'waiting for an answer' };
  }
  return active.includes(id) ? { kind: 'here', text: 'running' } : { kind: 'remarks', text: leftOut.get(id) };
}

function positionSentence(instance, stepNames) {
  if (stepNames.length > 0) {
    return `Now at: ${stepNames.join(', ')}.`;
  }
  return instance.active.length > 0 ? 'Waiting for the next check.' : '';
}

function clamp(value, least, most) {
  return most < least ? (least + most) / 2 : Math.max(least, Math.min(most, value));
}

// Maps instance ids to titles. A title is the name of the calling step, such as "Power off masters". Equal titles get
// their node names added, or a number if those do not tell them apart.
export function instanceTitles(instances, spans) {
  const title = each => spans.find(span => span.instance === each.parent && span.activity === each.calledFrom)?.name
    ?? each.runbook.name;
  const nodes = each => (each.nodes.length <= MAX_NODES_IN_TITLE ? each.nodes.join(', ') : '');
  return new Map(instances.map(one => {
    const namesakes = instances.filter(each => title(each) === title(one));
    const hasUniqueNodes = nodes(one) !== '' && namesakes.filter(each => nodes(each) === nodes(one)).length === 1;
    const mark = hasUniqueNodes ? `: ${nodes(one)}` : ` (round ${namesakes.indexOf(one) + 1})`;
    return [one.id, title(one) + (namesakes.length > 1 ? mark : '')];
  }));
}

function legend() {
  const entry = (name, text) =>
    element('li', {}, element('span', { class: `q-key ${name}`, 'aria-hidden': 'true' }), text);
  return element('ul', { class: 'q-legend', 'aria-label': 'Legend' },
    entry('q-key-active', 'running'), entry('q-key-waits', 'waiting for an answer'), entry('q-key-finished', 'done'),
    entry('q-key-cancelled', 'interrupted'), entry('q-key-remarks', 'left out or forced'),
    entry('q-key-stuck', 'stuck or stopped'));
}
