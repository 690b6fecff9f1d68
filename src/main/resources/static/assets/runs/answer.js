// Fills the top of the run page: the run's result, what to do next, what is still in effect, and the nodes. Tasklist
// shows the same.

import { byId, element, fillIfChanged, setHeadline, setText, show, showText } from './elements.js';
import { countsByPresence, showNodes } from './nodes.js';
import { seriesWarnings } from './series.js';
import { statusSign } from './signs.js';
import { urlOf } from './source.js';
import { start } from './starting.js';
import { capitalized, duration, listed, shortTime } from './words.js';

const MAX_NAMED_NODES = 8;
const MAX_FURTHER_PROBLEMS = 3;
const MAX_CAUSE = 240;

const rights = () => byId('run').dataset;

// planFacts: the paragraphs about the plan of a plan-only run
export function showAnswer(live, { planFacts } = {}) {
  const { answer, cluster, nodes, ahead, run, plan } = live;
  setText(byId('word'), answer.word);
  setHeadline(byId('state'), headline(live));
  setText(byId('span'), ` at ${shortTime(run.started)}${run.ended ? ` \u00b7 took ${duration(new Date(run.ended) - new Date(run.started))}` : ''}`);
  byId('answer').className = `q-answer q-tone-${answer.tone}`;
  const button = (each, className) => element('button', { type: 'button', class: className, text: `${each.label}\u2026`,
    title: each.purpose, onclick: () => start(each) });
  const offered = buttons => (rights().mayStart ? buttons.filter(Boolean) : []);
  fillIfChanged(byId('next'), cluster.button, () => offered([cluster.button]).map(each => button(each, 'q-button q-button-next')));
  fillIfChanged(byId('others'), cluster.others, () => offered(cluster.others).map(each => button(each, 'q-button')));
  showAttention(live, planFacts);
  show(byId('nodes-section'), nodes.length > 0 && !plan);
  setText(byId('node-count'), countsByPresence(nodes));
  showNodes(byId('nodes'), nodes, cluster.leads ? cluster.state : null, ahead);
}

// Fills the one box below the headline. The style sheet hides it while all its parts are empty.
function showAttention(live, planFacts) {
  const { answer, cluster } = live;
  fillIfChanged(byId('cautions'), cluster.cautions, () => cluster.cautions.filter(isOpen)
    .map(({ text }) => element('p', { class: 'q-caution' }, statusSign('warning', true), element('strong', { text }))));
  const lines = planFacts ?? [...why(live), ...seriesWarnings(live)];
  fillIfChanged(byId('why'), lines.map(line => line.textContent), () => lines);
  showText(byId('todo'), answer.needsAttention ? advice(live) : null);
  showEffects(live);
}

// A run that has ended well adds the result of its flush, which its sentence does not mention.
function headline({ run, answer, plan, results, failure }) {
  if (!run.ended || plan) {
    return answer.headline;
  }
  if (failure) {
    return `${run.cluster}: ${failure.headline}.`;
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

// An abort is recorded as a decision without a task of the diagram.
const isAbort = ({ task, taskName, choice }) => choice === 'abort' && task === taskName;

const isOpen = caution => caution.kind === 'WARNING' && !caution.clearedAt;

// Why an ended run needs attention. The cluster has its own page, so its state stands here only if a run that went wrong
// has left problems, and in a saved record.
function why({ run, answer, cluster, decisions, failure }) {
  if (!run.ended) {
    return [];
  }
  const { state, leads, afterRun, cautions, heldBy } = cluster;
  const isRecord = Boolean(byId('record'));
  const wentWrong = answer.tone !== 'good';
  const further = leads ? state.problems.slice(1, isRecord ? Infinity : 1 + MAX_FURTHER_PROBLEMS) : [];
  const left = leads ? [state.headline, ...further.map(problem => problem.sentence)].join(' ') : afterRun;
  const isNews = wentWrong && (leads ? state.problems.length > 0 && !state.off : !failure);
  const isLeftHalfDone = leads && (state.problems.length > 0 || cluster.openChanges.length > 0) && decisions.some(isAbort);
  // Tasklist's router would swallow a link without a target.
  const runLink = (id, text, hash = '') => !isRecord
    && element('a', { href: urlOf(`runs/${encodeURIComponent(id)}${hash}`), text, target: '_self' });
  const line = (...parts) => element('p', {}, ...parts.filter(Boolean));
  return [
    failure && line(`${abridged(failure.cause)} `, runLink(failure.run, 'Show its output.', '#view=steps')),
    failure && run.owed.length > 0 && cluster.openChanges.length === 0 && line(`${run.ending}.`),
    left && (isNews || isRecord) && line(element('strong', { text: 'After this run: ' }), left),
    isLeftHalfDone && line(element('strong', { text: 'Nothing was rolled back.' })),
    cluster.reboots && line(cluster.reboots),
    ...cautions.filter(caution => caution.kind === 'ALL_CLEAR').map(({ text }) => line(statusSign('ok'), text)),
    heldBy && wentWrong && line(runLink(heldBy, 'Open the run that holds the cluster.')),
  ].filter(Boolean);
}

const abridged = text => (text.length > MAX_CAUSE ? `${text.slice(0, MAX_CAUSE)}\u2026` : text);

// Equal changes on several nodes share a row.
function changeRows(changes) {
  const rows = new Map();
  for (const change of changes) {
    const key = JSON.stringify([change.phrase, change.advice]);
    rows.set(key, { ...change, nodes: [...rows.get(key)?.nodes ?? [], change.node].filter(Boolean).sort() });
  }
  return [...rows.values()];
}

// While the run is active, its question lists the changes. What a run was meant to leave behind is on the cluster's page.
function showEffects({ cluster: { openChanges }, answer, run }) {
  const changes = run.ended && (answer.tone !== 'good' || openChanges.some(change => !change.repair)) ? openChanges : [];
  show(byId('effects-section'), changes.length > 0);
  setText(byId('effect-count'), changes.length === 1
    ? [changes[0].phrase, changes[0].node].filter(Boolean).join(' on ') : `${changes.length} changes made by Quiesce`);
  const cell = (label, text) => element('td', { 'data-label': label, text });
  fillIfChanged(byId('effects'), changes, () => changeRows(changes).map(change => element('tr', {},
    element('th', { scope: 'row', text: change.phrase }),
    cell('Node', change.nodes.length > 0 ? listed(change.nodes, MAX_NAMED_NODES, ', ') : 'whole cluster'),
    cell('Since', shortTime(change.since)), cell('Remedy', change.advice))));
}
