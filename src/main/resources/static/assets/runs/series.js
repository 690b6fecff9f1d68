// Shows a series that has begun: its controls, each node with its stages and its kernel, and the latest changes.

import { CommandList } from './commands.js';
import { byId, element, fillIfChanged, setText, show, showText, syncChildren } from './elements.js';
import { isOfSite } from './order.js';
import { urlOf } from './source.js';
import { hashOf } from './views.js';
import { age, duration, listed, roughly, shortTime } from './words.js';

// Beyond this many turns, even a wide screen folds those that are far from the current one.
const MAX_UNFOLDED = 20;
// While the series runs, its current change must stay in view below the table.
const MAX_UNFOLDED_AT_WORK = 5;
const NEIGHBOURS = 1;
const MAX_NAMED_NODES = 8;

const STATES = { DONE: 'done', NOT_NEEDED: 'needed no reboot', SKIPPED: 'skipped', FAILED: 'failed', RUNNING: 'running',
  WAITING: 'pending' };
const MARKS = { done: 'done', active: 'running', ahead: 'not started', unneeded: 'not needed', asks: 'waiting for an answer',
  broken: 'stuck' };
const MARK_OF_STATE = { DONE: 'done', NOT_NEEDED: 'unneeded', RUNNING: 'active', WAITING: 'ahead' };

const small = (...parts) => element('span', { class: 'q-small' }, ...parts);
const strong = text => element('strong', { text });
const nodesIn = turns => turns.flatMap(turn => turn.nodes.map(each => each.node));
const isLeft = ({ state }) => state !== 'DONE' && state !== 'NOT_NEEDED';

// A record has no server to link to, so it names the run.
export function runLink(source, run, text, hash = '') {
  return source.isRecord
    ? element('span', {}, `${text} `, small(`(run ${run.slice(0, 8)})`))
    : element('a', { href: urlOf(`runs/${encodeURIComponent(run)}${hash}`), text });
}

// What a series leaves undone, for the box below the headline.
export function seriesWarnings({ run, series }) {
  if (!series?.begun) {
    return [];
  }
  const { forecast, options, turns, untouched } = series;
  const left = nodesIn(turns.filter(isLeft));
  return [
    run.ended && left.length > 0 && [strong('Remaining: '), `${listed(left, MAX_NAMED_NODES)}.`],
    forecast?.unreached > 0
      && [strong(`${forecast.unreached} may be left:`), ` no node starts after ${shortTime(options.notAfter)}.`],
    // Somebody may cut the power once a site is done.
    untouched.length > 0 && [strong(`This run ${run.ended ? 'left' : 'leaves'} ${listed(untouched, MAX_NAMED_NODES)} untouched.`)],
  ].filter(Boolean).map(parts => element('p', {}, ...parts));
}

export const runningChanges = ({ running = [], series }) => [...running, ...series?.running.flatMap(child => child.commands) ?? []];

function factsOf({ run, series: { forecast, restsUntil }, cluster: { state } }) {
  const [fastest, slowest] = forecast ? [forecast.fastestMillis, forecast.slowestMillis].map(roughly) : [];
  return run.ended ? '' : [
    state && `Last check at ${shortTime(state.checkedAt)}${state.checkedAt < run.started ? ', before this run' : ''}: ${state.duringRun}`,
    restsUntil && `Waiting until ${shortTime(restsUntil)} before the next node.`,
    forecast && `So far, each took ${fastest === slowest ? fastest : `${fastest} to ${slowest}`}.`,
  ].filter(Boolean).join(' ');
}

export class SeriesPanel {

  constructor(host, source) {
    Object.assign(this, { host, source, maySteer: Boolean(byId('skip-dialog')), head: element('thead', {}, element('tr')) });
    this.current = new CommandList(byId('current-section'), source, { unfoldsRunning: true });
    byId('turns-all').addEventListener('click', () => {
      this.showsAll = !this.showsAll;
      this.update(this.live);
    });
    byId('pause')?.addEventListener('click', () => this.post(this.live.series.pauseRequestedBy ? 'resume' : 'pause'));
  }

  update(live) {
    this.live = live;
    const { run, series } = live;
    show(this.host, Boolean(series?.begun));
    if (!series?.begun) {
      return;
    }
    if (byId('abort') && byId('abort-place')?.childElementCount === 0) {
      byId('abort-place').append(byId('abort'));
    }
    this.ofSite = isOfSite(series);
    byId('turns-title').firstChild.textContent = this.ofSite ? 'Clusters ' : 'Nodes ';
    this.showControls(live);
    setText(byId('turn-count'), Object.entries(STATES)
      .map(([state, word]) => [nodesIn(series.turns.filter(turn => turn.state === state)).length,
        state === 'WAITING' && run.ended ? 'not started' : word])
      .filter(([count]) => count > 0).map(pair => pair.join(' ')).join(', '));
    showText(byId('series-facts'), factsOf(live));
    const running = runningChanges(live);
    show(byId('current-section'), running.length > 0);
    this.current.replace(running);
    this.showTurns(series);
    this.showChanges(series);
  }

  tick() {
    this.host.querySelectorAll('[data-since]').forEach(cell =>
      setText(cell, `${roughly(Math.max(0, this.source.now() - new Date(cell.dataset.since)))} so far`));
  }

  async post(action, values) {
    show(byId('series-refused'), false);
    await this.source.post([action], values).catch(error => showText(byId('series-refused'), error.message));
  }

  showControls({ run, series, tasks, noAbort }) {
    if (!this.maySteer) {
      return;
    }
    const { current, running, pauseRequestedBy, pausesNext, turns } = series;
    const goesOn = !run.ended && !noAbort;
    const isPlanned = pausesNext && !pauseRequestedBy;
    const when = current ? `after ${current.turn}` : 'before the next node';
    show(byId('pause-cell'), goesOn && !this.ofSite && tasks.length === 0 && turns.some(turn => turn.state === 'WAITING'));
    show(byId('pause'), !isPlanned);
    setText(byId('pause'), pauseRequestedBy ? 'Do not pause' : `Pause ${when}`);
    setText(byId('pause-cost'), pausesNext
      ? `It pauses ${when}, as ${pauseRequestedBy ? `${pauseRequestedBy} asked` : 'planned'}. Somebody must then resume it.`
      : `${current ? `${current.turn} will finish first. ` : ''}You can resume at any time.`);
    show(byId('abort-cell'), goesOn);
    const changes = running.flatMap(child => child.changes);
    const changed = running.filter(child => child.changes.length > 0).map(child => child.turn);
    const names = listed(changed, MAX_NAMED_NODES);
    fillIfChanged(byId('abort-cost'), names, () => ['Ends the whole run at once. ',
      ...(changed.length === 0 ? []
        : [strong(`${names} ${changed.length > 1 ? 'are' : 'is'} left half done, and nothing is rolled back. `)]),
      'A patch in progress is allowed to finish. You cannot resume.']);
    fillIfChanged(byId('abort-changes'), [names, changes], () => (changes.length === 0 ? [] : [
      element('p', {}, strong(`Sent for ${names} so far:`)),
      element('ul', {}, ...changes.map(text => element('li', { text })))]));
  }

  showTurns({ stages, turns: all, running }) {
    // The tiers of a site stand where the racks of a cluster do.
    const turns = this.ofSite ? all.map(turn => ({ ...turn, rack: String(turn.tier) })) : all;
    const hasRacks = turns.some(turn => turn.rack);
    const head = (text, className) => element('th', { scope: 'col', class: className, text });
    const kernels = turns.some(turn => turn.nodes.some(node => node.before)) ? 'Kernel, before \u2192 after' : 'Remarks';
    fillIfChanged(this.head.rows[0], [stages, hasRacks, kernels], () => [hasRacks && head(this.ofSite ? 'Tier' : 'Rack'),
      head(this.ofSite ? 'Cluster' : 'Node'),
      ...(stages.length > 0 ? stages.map(label => head(label, 'q-stage')) : [head('State')]),
      head(this.ofSite ? 'Runbook' : kernels), head('Time', 'q-turn-end')].filter(Boolean));
    const anchor = turns.findIndex(turn => ['RUNNING', 'FAILED'].includes(turn.state));
    const next = this.live.run.ended ? null : turns.find(turn => turn.state === 'WAITING');
    const middle = anchor >= 0 ? anchor : Math.max(0, turns.findIndex(turn => turn.state === 'WAITING'));
    const rows = turns.map((turn, index) => ({
      ...turn, hasRacks, isNext: turn === next, opensRack: turn.rack !== turns[index - 1]?.rack,
      isFar: Math.abs(index - middle) > NEIGHBOURS && turn !== next && !['SKIPPED', 'FAILED'].includes(turn.state),
      child: running.find(child => child.turn === turn.name),
    }));
    // The head is a child of the table like the bodies, so it has an item too.
    syncChildren(byId('turns'), [null, ...rows], row => row?.name ?? '', row => (row ? element('tbody') : this.head),
      (body, row) => row && this.showTurn(body, row, stages));
    const far = rows.filter(row => row.isFar).length;
    this.host.classList.toggle('q-folds', !this.showsAll && !this.source.isRecord);
    this.host.classList.toggle('q-long', turns.length > (this.live.run.ended ? MAX_UNFOLDED : MAX_UNFOLDED_AT_WORK));
    show(byId('turns-all'), far > 0 && !this.source.isRecord);
    setText(byId('turns-all'), this.showsAll ? 'Show fewer' : `Show ${far} more`);
    this.tick();
  }

  // Rebuilds the two lines apart, so that a link keeps the focus while a wait moves on.
  showTurn(body, { child, isFar, ...turn }, stages) {
    body.className = `q-turn-${turn.state.toLowerCase()}${isFar ? ' q-far' : ''}${child?.asks ? ' q-turn-asks' : ''}`;
    const hadFocus = body.contains(document.activeElement);
    const active = (child?.broken && 'broken') || (child?.asks && 'asks') || 'active';
    const [line, detail] = [0, 1].map(index => body.rows[index] ?? body.insertRow());
    fillIfChanged(line, [turn, stages, active, this.live.run.ended, this.live.noAbort], () => this.cells(turn, stages, active));
    show(detail, Boolean(child));
    fillIfChanged(detail, [child?.run, stages], () => (child ? [
      turn.hasRacks && element('td', { class: 'q-rack' }),
      element('td', { class: 'q-turn-link' }, small(runLink(this.source, child.run, 'Steps and output'))),
      element('td', { class: 'q-wait', colspan: Math.max(1, stages.length) }),
      element('td', { class: 'q-wait-times q-small', colspan: 2 })].filter(Boolean) : []));
    if (child) {
      showWait(detail, child);
    }
    if (hadFocus && !body.contains(document.activeElement)) {
      body.querySelector('button, a')?.focus();
    }
  }

  cells(turn, stages, active) {
    const remark = [turn.remark, turn.isNext && 'next'].filter(Boolean).join(', ');
    const shown = kind => (kind === 'active' ? active : kind);
    const stage = (kind, index) => {
      if (kind === 'ahead' || !turn.run || this.source.isRecord) {
        return mark(shown(kind));
      }
      const link = runLink(this.source, turn.run, '', hashOf({ step: this.live.series.stageSteps[index], output: 'yes' }));
      link.setAttribute('aria-label', `${stages[index]} on ${turn.name}: ${MARKS[shown(kind)]}`);
      link.append(mark(shown(kind)));
      return link;
    };
    const output = turn.run && !this.source.isRecord ? [' ', small(runLink(this.source, turn.run, 'Steps and output'))] : [];
    const stageCells = turn.marks.length > 0
      ? turn.marks.map((kind, index) => element('td', { class: 'q-stage', 'data-label': stages[index] }, stage(kind, index)))
      : [element('td', { class: 'q-turn-state', colspan: Math.max(1, stages.length) }, ...stateText(turn), ...output)];
    return [
      turn.hasRacks && element('td', { class: `q-rack${turn.opensRack ? ' q-rack-first' : ''}` },
        element('span', { text: turn.rack })),
      element('th', { scope: 'row' }, MARK_OF_STATE[turn.state] ? mark(shown(MARK_OF_STATE[turn.state])) : null,
        turn.run ? runLink(this.source, turn.run, turn.name) : turn.name, remark ? small(` ${remark}`) : null),
      ...stageCells,
      element('td', { class: 'q-kernel' }, ...(this.ofSite ? [turn.runbook] : turn.nodes.map(node => this.kernel(node, turn)))),
      element('td', { class: 'q-turn-end' }, this.timeOrControl(turn)),
    ].filter(Boolean);
  }

  kernel({ node, before, after, patched, unneeded }, { name, state }) {
    const isUnpatched = this.live.series.options.patch && !patched && (state === 'SKIPPED' || state === 'FAILED');
    return element('div', {}, node === name ? null : `${node}: `,
      ...(after ? [element('span', { class: 'q-quiet', text: `${before} \u2192 ` }), after] : [before]),
      unneeded && state === 'DONE' ? small(' needed no reboot') : null,
      isUnpatched ? element('strong', { class: 'q-small q-left-out', text: ' not patched' }) : null);
  }

  timeOrControl({ name, state, started, ended }) {
    const control = (text, onclick) => element('button', {
      type: 'button', class: 'q-link q-small', text, 'aria-label': `${text.replace('\u2026', '')} ${name}`, onclick });
    const steers = this.maySteer && !this.live.run.ended && !this.live.noAbort;
    if (state === 'WAITING') {
      return steers ? control('Skip\u2026', () => askToSkip(name)) : null;
    }
    if (state === 'SKIPPED') {
      return steers ? control('Requeue', () => this.post('requeue', { node: name })) : null;
    }
    return ended ? element('span', { class: 'q-small', title: duration(new Date(ended) - new Date(started)),
      text: roughly(new Date(ended) - new Date(started)) })
      : started && element('span', { class: 'q-small', 'data-since': started });
  }

  showChanges({ changes, changeCount, children }) {
    show(byId('changes-section'), changeCount > 0);
    setText(byId('change-count'), changeCount > changes.length ? `the last ${changes.length} of ${changeCount}` : '');
    // A change for one node may run on another, such as a monitor.
    const turnOf = run => children.find(child => child.run === run)?.turn;
    syncChildren(byId('changes'), changes, ({ at, node, what }) => at + node + what, ({ run, at, node, what }) =>
      element('li', {}, element('time', { class: 'q-small', datetime: at, text: shortTime(at) }),
        element('strong', {}, runLink(this.source, run, turnOf(run) ?? node, '#changes')),
        element('p', {}, what, turnOf(run) === node ? null : small(` (sent to ${node})`))));
  }
}

const mark = kind => element('span', { class: `q-mark q-mark-${kind}`, role: 'img', 'aria-label': MARKS[kind] });

function stateText({ state, skip, problem }) {
  const signed = (tone, word, rest) => [element('span', { class: `q-tone-${tone}` },
    element('span', { class: 'q-sign', 'aria-hidden': 'true' }), strong(word)), rest];
  if (state === 'SKIPPED') {
    return signed('remarks', 'Skipped', ` by ${skip.person} at ${shortTime(skip.at)}${problem ? `, after: ${problem}` : ''}`);
  }
  return state === 'FAILED' ? signed('bad', 'Failed', `: ${problem}`) : [element('span', { class: 'q-quiet', text: STATES[state] })];
}

function showWait(row, { step, asks, progress, timeout }) {
  fillIfChanged(row.querySelector('.q-wait'), [step, asks, progress], () => [
    element('div', {}, asks ? 'Waiting for an answer' : step, ...(progress && !asks ? [': ', strong(progress.sentence)] : [])),
    progress?.total > 1 && element('progress', { max: progress.total, value: Math.max(0, progress.total - progress.left),
      'aria-label': step })].filter(Boolean));
  fillIfChanged(row.querySelector('.q-wait-times'), [progress?.at, timeout], () => [
    ...(progress ? ['Checked ', age(progress.at), '. '] : []), timeout ? `Timeout at ${shortTime(timeout)}.` : '']);
}

function askToSkip(name) {
  byId('skip-form').elements.node.value = name;
  setText(byId('skip-title'), `Skip ${name}?`);
  show(byId('skip-refused'), false);
  byId('skip-dialog').showModal();
}
