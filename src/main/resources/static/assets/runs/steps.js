// Shows the steps of a run as a checklist: done, running, and still ahead on the main line of the diagram.

import { element, syncChildren, setText, showText } from './elements.js';
import { leftOutIn, rootActivity } from './remarks.js';
import { activeMillis } from './times.js';
import { hashOf } from './views.js';
import { duration } from './words.js';

/**
 * @typedef {object} Step a row of the list
 * @property {string[]} activities ids in the runbook's own diagram; the first is the step's `id`
 * @property {object[]} spans its passes; empty if it has not started
 * @property {object[]} inner the spans of the step and of the phases that it calls
 * @property {'next'|'on'|'waits'|'stuck'|'cancelled'|'remarks'|'done'} status
 */

const APPROVAL = 'Task_ApprovePlan';
const STEP_TAG = /^(task|.+Task|callActivity)$/;
const STATE_REMARKS = { waits: 'waiting for an answer', stuck: 'stuck', cancelled: 'stopped here', next: '' };

// These steps usually have nothing to do, so they are not announced.
const UNANNOUNCED = ['${renewOldPlan}', '${checkForSkips}'];

// A step this far above or below the start event handles an exception. It is listed only once the run reaches it.
const LINE_TOLERANCE = 5;

export class Steps {

  constructor(host, source) {
    this.source = source;
    this.list = element('ol', { class: 'q-steps', 'aria-label': 'Steps of this run' });
    host.append(this.list);
  }

  /** @returns {Promise<Step[]>} all but those that had nothing to do, unless the address asks for one of them */
  async find(live, wanted) {
    this.mainLine ??= await this.source.diagram(live.instances[0].runbook.id).then(mainLineSteps, () => []);
    return withPreflightJoined(listedSteps(live, this.mainLine)).map(step => described(step, live))
      .filter(step => !wasIdle(step, live) || step.inner.some(span => span.activity === wanted));
  }

  /**
   * @param {string} [wanted] the id of a step, or of a task inside one
   * @returns {Promise<Step|undefined>} the selected step
   */
  async update(live, wanted) {
    const steps = await this.find(live, wanted);
    const selected = steps.find(step => step.activities.includes(wanted))
      ?? steps.findLast(step => step.inner.some(span => span.activity === wanted))
      ?? mostRelevant(steps, live.run);
    syncChildren(this.list, steps, step => step.id, newItem, (item, step) => {
      const link = item.firstChild;
      const [name, took, beside] = link.children;
      const millis = step.spans.reduce((sum, span) => sum + activeMillis(span, this.source.now()), 0);
      item.className = `q-step-${step.status}`;
      link.setAttribute('aria-current', String(step === selected));
      setText(name, step.name);
      setText(took, step.started ? duration(millis) : (live.run.ended && 'not run') ?? '');
      showText(beside, STATE_REMARKS[step.status] ?? remark(step, live));
    });
    return selected;
  }
}

// The steps that the run has reached, and then the rest of the main line, unless the run has ended well.
function listedSteps({ run, spans, answer }, mainLine) {
  const reached = new Map(spans.filter(span => span.instance === run.id).map(span => [span.activity, span.name]));
  const ahead = run.ended && answer.tone !== 'bad' ? [] : mainLine.slice(mainLine.findLastIndex(({ id }) => reached.has(id)) + 1);
  return [...reached, ...ahead.map(({ id, name }) => [id, name])].map(([id, name]) => ({ name, activities: [id] }));
}

// One row stands for all that leads to the approval.
function withPreflightJoined(steps) {
  const at = steps.findIndex(step => step.activities.includes(APPROVAL));
  return at < 1 ? steps : [
    { name: 'Pre-flight checks', activities: steps.slice(0, at).flatMap(step => step.activities), isAboutPlan: true },
    { ...steps[at], isAboutPlan: true }, ...steps.slice(at + 1)];
}

/** @returns {Step} */
function described(listed, live) {
  const { run, instances } = live;
  const contains = (activity, instance) => listed.activities.includes(rootActivity(activity, instance, instances));
  const inner = live.spans.filter(span => contains(span.activity, span.instance));
  const spans = inner.filter(span => span.instance === run.id);
  // Phases share the ids of their questions. A decision belongs to the last such question that had been asked.
  const askedIn = ({ task, at }) => live.spans.findLast(span => span.activity === task && Date.parse(span.started) <= Date.parse(at));
  const leftOut = leftOutIn(run.id, live);
  const step = {
    ...listed, id: listed.activities[0], inner, spans, started: spans[0]?.started,
    ended: spans.every(span => span.ended) ? spans.at(-1)?.ended : null,
    leftOut: listed.activities.map(id => leftOut.get(id)).find(Boolean),
    results: live.results.filter(result => contains(result.step, result.instanceId)),
    decisions: live.decisions.filter(decision => inner.includes(askedIn(decision))).reverse(),
    incidents: instances.flatMap(({ id, incidents }) => incidents.filter(incident => contains(incident.activity, id))),
  };
  // Until its approval, a series only plans.
  const name = live.series && !live.series.begun && spans.length > 0 && !step.ended ? inner.at(-1).name : listed.name;
  return { ...step, name, status: statusOf(step, live.tasks.some(task => contains(task.activity, task.instance))) };
}

// Only Quiesce's own steps are known to have done nothing: an editor's may work without any command.
function wasIdle({ status, inner, results, isAboutPlan }, { idle = {} }) {
  const tasks = inner.filter(span => span.kind !== 'phase');
  return status === 'done' && !isAboutPlan && results.length === 0 && tasks.length > 0
    && tasks.every(({ instance, activity }) => idle[instance]?.includes(activity));
}

function statusOf({ spans, ended, incidents, decisions, leftOut, results }, isAsking) {
  if (incidents.length > 0) {
    return 'stuck';
  }
  if (spans.length === 0) {
    return 'next';
  }
  if (!ended) {
    return isAsking ? 'waits' : 'on';
  }
  if (spans.at(-1).cancelled || ['abandon', 'reject'].includes(decisions.at(-1)?.choice)) {
    return 'cancelled';
  }
  return leftOut || results.at(-1)?.okCount < results.at(-1)?.rowCount ? 'remarks' : 'done';
}

function remark({ status, started, leftOut, results, decisions }, { drain }) {
  if (status === 'on' && drain?.left > 0 && drain.updated >= started) {
    return drain.waitingFor;
  }
  const decision = decisions.at(-1);
  return leftOut ?? results.at(-1)?.summary ?? (decision && `${decision.person} chose ${decision.label}`);
}

// Where the run is; once it has ended, where it went wrong, or else what it has proved.
function mostRelevant(steps, run) {
  const first = (...statuses) => statuses.map(status => steps.find(step => step.status === status)).find(Boolean);
  const found = run.ended ? first('cancelled', 'remarks') ?? steps.find(step => step.results.length > 0) : first('stuck', 'waits', 'on');
  return found ?? steps.findLast(step => step.started) ?? steps[0];
}

function newItem(step) {
  return element('li', {}, element('a', { href: hashOf({ step: step.id }) },
    ...['q-step-name', 'q-took', 'q-beside'].map(name => element('span', { class: name }))));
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
      const isAnnounced = ![...each.attributes].some(({ value }) => UNANNOUNCED.includes(value));
      return STEP_TAG.test(each.localName) && isOnLine(each) && isAnnounced
        ? [{ id: each.id, name: each.getAttribute('name') ?? each.id, x: middles.get(each.id).x }]
        : [];
    });
  };
  return [...diagram.getElementsByTagNameNS('*', 'process')].flatMap(steps).sort((one, other) => one.x - other.x);
}
