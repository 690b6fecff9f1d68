// Fills the top of the run page: the state of the storage, how the run ended, what to do, what is still in effect, and
// the nodes. Tasklist shows the same.

import { byId, element, fillIfChanged, setHeadline, setText, show, showText } from './elements.js';
import { countsByPresence, showNodes } from './nodes.js';
import { seriesLines } from './series.js';
import { statusSign } from './signs.js';
import { urlOf } from './source.js';
import { start } from './starting.js';
import { bundleLink, reportLink } from './support.js';
import { age, counted, listed, shortTime } from './words.js';

const MAX_NAMED_NODES = 8;
const MAX_FURTHER_PROBLEMS = 3;

const rights = () => byId('run').dataset;

// checkNow: asks for a new state of the cluster
// planFacts: the paragraphs about the plan of a plan-only run
export function showAnswer(live, { checkNow, planFacts }) {
  const { answer, cluster, nodes, ahead, run, plan } = live;
  setText(byId('word'), answer.word);
  setHeadline(byId('state'), answer.headline);
  showText(byId('todo'), answer.todo);
  setText(byId('span'), ` at ${shortTime(run.started)}`);
  byId('answer').className = `q-answer q-tone-${answer.tone}`;
  const lines = seriesLines(live);
  fillIfChanged(byId('why'), [cluster, plan, run.ended, lines.map(line => line.textContent)],
    () => planFacts ?? [...why(live, checkNow), ...lines]);
  fillIfChanged(byId('cautions'), cluster.cautions, () => cluster.cautions.filter(isOpen)
    .map(({ text }) => element('p', { class: 'q-caution' }, statusSign('warning', true), element('strong', { text }))));
  fillIfChanged(byId('next'), cluster.button, () => (cluster.button ? [mainButton(cluster.button)] : []));
  fillIfChanged(byId('others'), [cluster.button, cluster.others, cluster.heldBy], () => besideButton(cluster));
  showSupport(live);
  showEffects(live);
  show(byId('nodes-section'), nodes.length > 0 && !plan);
  setText(byId('node-count'), countsByPresence(nodes));
  showNodes(byId('nodes'), nodes, cluster.leads ? cluster.state : null, ahead);
}

// A saved record has no place for these links, since it has no server.
function showSupport({ run, answer, reports }) {
  const wentWrong = answer.tone === 'bad' || answer.tone === 'remarks';
  if (byId('support')) {
    fillIfChanged(byId('support'), [wentWrong, reports], () =>
      [...reports.map(({ number }) => reportLink(run.id, number)), ...(wentWrong ? [bundleLink(run.id)] : [])]);
  }
}

// An abort is recorded as a decision without a task of the diagram.
const isAbort = ({ task, taskName, choice }) => choice === 'abort' && task === taskName;

const isOpen = caution => caution.kind === 'WARNING' && !caution.clearedAt;

// The lines below the headline of an ended run.
function why({ run, cluster, decisions }, checkNow) {
  if (!run.ended) {
    return [];
  }
  const { state, leads, afterRun, cautions } = cluster;
  const further = leads ? state.problems.slice(1, 1 + MAX_FURTHER_PROBLEMS).map(problem => `${problem.sentence} `) : [];
  const now = state && !leads ? [element('strong', { text: 'Now: ' }), `${state.headline} `] : further;
  const ending = `The run${run.node ? ` on ${run.node}` : ''} ended at ${shortTime(run.ended)}: ${run.ending}. `;
  const isLeftHalfDone = leads && (state.problems.length > 0 || cluster.openChanges.length > 0) && decisions.some(isAbort);
  return [
    afterRun && element('p', {}, element('strong', { text: 'Right after it: ' }), afterRun),
    element('p', {}, ...now, stateAge(run, cluster, checkNow)),
    leads && element('p', { id: 'ending' }, ending,
      isLeftHalfDone ? element('strong', { text: 'Nothing was rolled back.' }) : null),
    cluster.reboots && element('p', { text: cluster.reboots }),
    ...cautions.filter(caution => caution.kind === 'ALL_CLEAR').map(({ text }) =>
      element('p', {}, statusSign('ok'), text)),
  ].filter(Boolean);
}

function stateAge(run, { state, checking, heldBy }, checkNow) {
  const line = (...parts) => element('span', { class: state ? 'q-small' : null }, ...parts);
  if (!checkNow) {
    return state && line(`Checked at ${shortTime(state.checkedAt)}, right after the run.`);
  }
  const checked = state ? ['Checked ', age(state.checkedAt), '. '] : [];
  if (checking) {
    return line(...checked, `Checking the state of ${run.cluster}\u2026`);
  }
  const control = rights().mayCheck && !heldBy
    ? element('button', { type: 'button', class: 'q-link', id: 'check-now', text: 'Check now', onclick: checkNow })
    : null;
  return line(...(control && !state ? [`${run.cluster} has not been checked since. `] : checked), control);
}

function mainButton(button) {
  return rights().mayStart
    ? element('button', { type: 'button', class: 'q-button q-button-next', text: `${button.label}\u2026`,
      onclick: () => start(button) })
    : element('p', {}, 'Ask an operator: ', element('strong', { text: `${button.label}.` }));
}

function besideButton({ button, others, heldBy }) {
  const other = each => element('p', { class: 'q-small' }, button ? 'Or: ' : null,
    element('button', { type: 'button', class: 'q-link', text: `${each.label}\u2026`, title: each.purpose,
      onclick: () => start(each) }));
  return [
    button?.purpose && element('p', { class: 'q-small', text: button.purpose }),
    ...(rights().mayStart ? others.map(other) : []),
    heldBy && element('p', {}, element('a', { href: urlOf(`runs/${encodeURIComponent(heldBy)}`), text: 'Open that run' })),
  ].filter(Boolean);
}

// Advice such as "Switch them on" must not read as an order to do by hand what the runbook does in the right order.
function remedyOf({ remedy, advice }, button) {
  const isOffered = remedy && button && remedy.runbook === button.runbook && (remedy.node ?? '') === button.node;
  return isOffered
    ? [`Use \u201c${button.label}\u201d above. `, element('span', { class: 'q-small', text: advice })]
    : [advice].filter(Boolean);
}

function repairOf({ kind, repair }, button, ended) {
  if (kind === 'patch' || kind === 'command') {
    return 'Wait for its end. The next check of the cluster sees it.';
  }
  if (!ended) {
    return 'Depends on your answer.';
  }
  if (!repair) {
    return 'Put it back by hand. The next check of the cluster sees it.';
  }
  return repair.label === button?.label
    ? `Use \u201c${repair.label}\u201d above.` : `Start \u201c${repair.label}\u201d.`;
}

// Equal changes on several nodes share a row. One that a finding states in the same words needs none.
function changeRows(changes, problems) {
  const rows = new Map();
  for (const change of changes) {
    if (!problems.some(({ sentence, nodes }) => sentence === `${change.phrase}.` && nodes.includes(change.node))) {
      const key = JSON.stringify([change.phrase, change.kind, change.repair?.label]);
      rows.set(key, { ...change, nodes: [...rows.get(key)?.nodes ?? [], change.node].filter(Boolean).sort() });
    }
  }
  return [...rows.values()];
}

function showEffects({ cluster: { state, leads, button, openChanges: changes }, kept, run }) {
  const problems = leads ? state.problems : [];
  const openChanges = changeRows(changes, problems);
  show(byId('effects-section'), problems.length + openChanges.length > 0);
  const counts = [
    openChanges.length > 0 && counted(openChanges.length, 'change', 'changes'),
    problems.length > 0 && counted(problems.length, 'finding', 'findings'),
  ].filter(Boolean);
  setText(byId('effect-count'), `${counts.join(', ')}. ${kept || !run.ended ? '' : 'The cluster lock is released.'}`);
  const cell = (label, ...content) => element('td', { 'data-label': label }, ...content);
  const row = (status, what, nodes, since, remedy) => element('tr', {},
    element('th', { scope: 'row' }, statusSign(status, true), what),
    cell('Where', nodes.length > 0 ? listed(nodes, MAX_NAMED_NODES, ', ') : 'whole cluster'),
    cell('Seen since', shortTime(since)), cell('Remedy', ...remedy));
  fillIfChanged(byId('effects'), [problems, openChanges, state?.passed, button, run.ended], () => [
    ...problems.map(problem => row(state.off ? 'note' : problem.status.toLowerCase(), problem.sentence.replace(/\.$/, ''), problem.nodes,
      problem.since, remedyOf(problem, button))),
    ...openChanges.map(change => row('warning', change.phrase, change.nodes, change.since,
      [repairOf(change, button, run.ended)])),
    problems.length > 0 && state.passed.length > 0 && element('tr', {},
      element('td', { colspan: 4, class: 'q-quiet' }, statusSign('ok', true), state.passed.join(' '))),
  ].filter(Boolean));
}
