// Shows the steps of a run as a checklist: done, running, and still ahead on the main line of the diagram.

import { element, syncChildren, setText, showText } from './elements.js';
import { leftOutIn, callChain } from './remarks.js';
import { activeMillis } from './times.js';
import { duration } from './words.js';

const STEP_TAG = /^(task|.+Task|callActivity)$/;
const STATE_REMARKS = { waits: 'waits for an answer', cancelled: 'interrupted', next: '' };

// A step this far above or below the start event handles an exception. It is listed only once the run reaches it.
const LINE_TOLERANCE = 5;

export class Steps {

  constructor(host, source) {
    this.source = source;
    this.list = element('ol', { class: 'q-steps', 'aria-label': 'Steps of this run' });
    host.append(this.list);
  }

  async update(live) {
    const { run, spans, tasks, instances } = live;
    this.live = live;
    this.mainLine ??= await this.source.diagram(instances[0].runbook.id).then(mainLineSteps, () => []);
    const reached = this.reachedSteps();
    const unreached = this.mainLine.filter(step => !reached.has(step.id));
    const ahead = run.ended ? notRun(unreached, reached, this.mainLine, live.answer) : unreached;
    // A question inside a called process is listed at the calling step of the root process.
    const rootStep = ({ activity, instance }) => callChain(activity, instance, instances).at(-1).activity;
    const rootSteps = items => new Set(items.map(rootStep));
    const stepIds = {
      waiting: rootSteps(tasks),
      decided: rootSteps(spans.filter(span => span.kind === 'task' && span.instance !== run.id && !span.cancelled)),
      leftOut: leftOutIn(run.id, this.live),
    };
    syncChildren(this.list, [...withPreflightJoined([...reached.values()], live.decisions), ...ahead], step => step.id, newItem,
      (item, step) => this.fillItem(item, step, stepIds));
  }

  // A repeated step has the start and state of its last pass, and the duration of all passes.
  reachedSteps() {
    const reached = new Map();
    for (const span of this.live.spans.filter(each => each.instance === this.live.run.id)) {
      const step = reached.get(span.activity) ?? { id: span.activity, name: span.name, millis: 0 };
      step.since = span.started;
      step.state = spanState(span);
      step.millis += activeMillis(span, this.source.now());
      reached.set(span.activity, step);
    }
    return reached;
  }

  fillItem(item, step, stepIds) {
    const state = displayState(step, stepIds);
    const [nameCell, durationCell, remarkCell] = item.children;
    item.className = `q-step-${state}`;
    setText(nameCell, step.name);
    setText(durationCell, step.millis === undefined ? step.instead ?? '' : duration(step.millis));
    showText(remarkCell, this.remark(step, state, stepIds));
    item.setAttribute('aria-current', String(step.state === 'on'));
  }

  remark(step, state, { decided, leftOut }) {
    const { decisions, drain } = this.live;
    if (state in STATE_REMARKS) {
      return STATE_REMARKS[state];
    }
    if (state === 'remarks') {
      return leftOut.get(step.id);
    }
    if (state === 'on' && drain?.left > 0 && drain.updated >= step.since) {
      return drain.sentence || `left: ${drain.left} of ${drain.total} ${drain.unit}`;
    }
    const decision = decisions.find(each => each.task === step.id);
    if (decision) {
      return `${decision.label}, by ${decision.person}`;
    }
    return decided.has(step.id) ? 'a person decided, see Decisions' : '';
  }
}

// Once the plan is approved, one row stands for the approval and all that led to it.
function withPreflightJoined(steps, decisions) {
  const isApproved = step => decisions.find(each => each.task === step.id)?.choice === 'approve' && step.state === 'done';
  const before = steps.slice(0, steps.findIndex(isApproved) + 1);
  if (before.length < 2) {
    return steps;
  }
  const millis = before.reduce((sum, step) => sum + step.millis, 0);
  return [{ ...before.at(-1), name: 'Pre-flight checks, approval', millis }, ...steps.slice(before.length)];
}

// One row for the steps of the main line that a run did not get to.
function notRun(unreached, reached, mainLine, answer) {
  const interrupted = mainLine.findLast(step => reached.get(step.id)?.state === 'cancelled');
  const names = interrupted && answer.tone === 'bad'
    ? unreached.filter(step => step.x > interrupted.x).map(step => step.name) : [];
  return names.length > 0 ? [{ id: '', name: names.join(', '), instead: 'not run' }] : [];
}

function newItem() {
  return element('li', {}, ...['q-step-name', 'q-took', 'q-beside'].map(name => element('span', { class: name })));
}

function spanState(span) {
  if (!span.ended) {
    return 'on';
  }
  return span.cancelled ? 'cancelled' : 'done';
}

function displayState({ id, state = 'next' }, { waiting, leftOut }) {
  if (state === 'on' && waiting.has(id)) {
    return 'waits';
  }
  return state === 'done' && leftOut.has(id) ? 'remarks' : state;
}

// The steps that are level with the start event of their process or subprocess, from left to right.
function mainLineSteps(xml) {
  const diagram = new DOMParser().parseFromString(xml, 'application/xml');
  const middles = new Map([...diagram.getElementsByTagNameNS('*', 'BPMNShape')].map(shape => {
    const bounds = shape.getElementsByTagNameNS('*', 'Bounds')[0];
    const [x, y, height] = ['x', 'y', 'height'].map(side => Number(bounds.getAttribute(side)));
    return [shape.getAttribute('bpmnElement'), { x, y: y + height / 2 }];
  }));
  const steps = scope => {
    const children = [...scope.children];
    const start = middles.get(children.find(each => each.localName === 'startEvent')?.id);
    const isOnLine = each => start && Math.abs((middles.get(each.id)?.y ?? Infinity) - start.y) < LINE_TOLERANCE;
    return children.flatMap(each => {
      if (each.localName === 'subProcess') {
        return each.getAttribute('triggeredByEvent') === 'true' ? [] : steps(each);
      }
      return STEP_TAG.test(each.localName) && isOnLine(each)
        ? [{ id: each.id, name: each.getAttribute('name') ?? each.id, x: middles.get(each.id).x }]
        : [];
    });
  };
  return [...diagram.getElementsByTagNameNS('*', 'process')].flatMap(steps).sort((one, other) => one.x - other.x);
}
