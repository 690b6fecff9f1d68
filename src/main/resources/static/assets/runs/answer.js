// Fills the top of the run page: the run's result, what to do next, what is still in effect, and the nodes. Tasklist
// shows the same.

import { byId, element, fillIfChanged, setHeadline, setText, show, showText } from './elements.js';
import { countsByPresence, showNodes } from './nodes.js';
import { seriesLines } from './series.js';
import { statusSign } from './signs.js';
import { urlOf } from './source.js';
import { start } from './starting.js';
import { bundleLink, reportLink } from './support.js';
import { capitalized, counted, duration, listed, shortTime } from './words.js';

const MAX_NAMED_NODES = 8;
const MAX_FURTHER_PROBLEMS = 3;

const rights = () => byId('run').dataset;

// planFacts: the paragraphs about the plan of a plan-only run
export function showAnswer(live, { planFacts } = {}) {
  const { answer, cluster, nodes, ahead, run, plan } = live;
  setText(byId('word'), answer.word);
  setHeadline(byId('state'), headline(live));
  showText(byId('todo'), advice(live));
  setText(byId('span'), ` at ${shortTime(run.started)}${run.ended ? ` \u00b7 took ${duration(new Date(run.ended) - new Date(run.started))}` : ''}`);
  byId('answer').className = `q-answer q-tone-${answer.tone}`;
  const lines = seriesLines(live);
  fillIfChanged(byId('why'), [cluster, plan, run.ended, lines.map(line => line.textContent)],
    () => planFacts ?? [...why(live), ...lines]);
  fillIfChanged(byId('cautions'), cluster.cautions, () => cluster.cautions.filter(isOpen)
    .map(({ text }) => element('p', { class: 'q-caution' }, statusSign('warning', true), element('strong', { text }))));
  fillIfChanged(byId('next'), cluster.button, () => (cluster.button && rights().mayStart ? [mainButton(cluster.button)] : []));
  fillIfChanged(byId('others'), [cluster.button, cluster.others, cluster.heldBy], () => besideButton(cluster));
  showSupport(live);
  showEffects(live);
  show(byId('nodes-section'), nodes.length > 0 && !plan);
  setText(byId('node-count'), countsByPresence(nodes));
  showNodes(byId('nodes'), nodes, cluster.leads ? cluster.state : null, ahead);
}

// A run that has ended well adds the result of its flush, which its sentence does not mention.
function headline({ run, answer, plan, results }) {
  if (!run.ended || plan) {
    return answer.headline;
  }
  const flush = answer.tone === 'good' && results.findLast(result => ['flush', 'second-flush'].includes(result.kind));
  return flush && flush.okCount === flush.rowCount ? `${answer.sentence} ${flush.summary}.` : answer.sentence;
}

// An advice that ends with a colon leads to the offered runbook.
function advice({ answer: { todo }, cluster: { button } }) {
  if (!button || (rights().mayStart && !todo.endsWith(':'))) {
    return todo;
  }
  const action = `${rights().mayStart ? 'run' : 'an operator can run'} \u201c${button.label}\u201d.`;
  return `${todo} ${todo.endsWith(':') ? action : capitalized(action)}`;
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

// The lines below the headline of an ended run. The cluster has its own page, so its state stands here only after a run
// that went wrong, and in a saved record.
function why({ run, answer, cluster, decisions }) {
  if (!run.ended) {
    return [];
  }
  const { state, leads, afterRun, cautions } = cluster;
  const isRecord = Boolean(byId('record'));
  const further = leads ? state.problems.slice(1, isRecord ? Infinity : 1 + MAX_FURTHER_PROBLEMS) : [];
  const left = leads ? [state.headline, ...further.map(problem => problem.sentence)].join(' ') : afterRun;
  const isNews = answer.tone !== 'good' && !(leads && state.off);
  const isLeftHalfDone = leads && (state.problems.length > 0 || cluster.openChanges.length > 0) && decisions.some(isAbort);
  return [
    left && (isNews || isRecord) && element('p', {}, element('strong', { text: 'After this run: ' }), `${left} `,
      byId('cluster-link') && element('a', { href: byId('cluster-link').href, text: 'Current state' })),
    isLeftHalfDone && element('p', {}, element('strong', { text: 'Nothing was rolled back.' })),
    cluster.reboots && element('p', { text: cluster.reboots }),
    ...cautions.filter(caution => caution.kind === 'ALL_CLEAR').map(({ text }) =>
      element('p', {}, statusSign('ok'), text)),
  ].filter(Boolean);
}

function mainButton(button) {
  return element('button', { type: 'button', class: 'q-button q-button-next', text: `${button.label}\u2026`,
    title: button.purpose, onclick: () => start(button) });
}

function besideButton({ button, others, heldBy }) {
  const other = each => element('p', { class: 'q-small' }, button ? 'Or: ' : null,
    element('button', { type: 'button', class: 'q-link', text: `${each.label}\u2026`, title: each.purpose,
      onclick: () => start(each) }));
  return [
    ...(rights().mayStart ? others.map(other) : []),
    heldBy && element('p', {}, element('a', { href: urlOf(`runs/${encodeURIComponent(heldBy)}`), text: 'Open that run' })),
  ].filter(Boolean);
}

// Equal changes on several nodes share a row.
function changeRows(changes) {
  const rows = new Map();
  for (const change of changes) {
    const key = JSON.stringify([change.phrase, change.advice]);
    rows.set(key, { ...change, nodes: [...rows.get(key)?.nodes ?? [], change.node].filter(Boolean).sort() });
  }
  return [...rows.values()];
}

// While the run is active, its question lists the changes. What a run was meant to leave behind stays folded.
function showEffects({ cluster: { openChanges }, answer, run }) {
  const changes = run.ended ? openChanges : [];
  show(byId('effects-section'), changes.length > 0);
  setText(byId('effect-count'), `${counted(changes.length, 'change', 'changes')} made by Quiesce`);
  const cell = (label, text) => element('td', { 'data-label': label, text });
  fillIfChanged(byId('effects'), [changes, answer.tone], () => {
    byId('effects-section').open = answer.tone === 'bad' || changes.some(change => !change.repair);
    return changeRows(changes).map(change => element('tr', {}, element('th', { scope: 'row', text: change.phrase }),
      cell('Node', change.nodes.length > 0 ? listed(change.nodes, MAX_NAMED_NODES, ', ') : 'whole cluster'),
      cell('Since', shortTime(change.since)), cell('Remedy', change.advice)));
  });
}
