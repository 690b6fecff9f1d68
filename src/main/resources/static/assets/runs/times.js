// A timeline of the steps and tasks of a run: one row for each, all on one scale.

import { element, syncChildren, setText } from './elements.js';
import { clock, duration, moment } from './words.js';

const MIN_BAR_PERCENT = 0.3;
const MARK_PERCENTS = [0, 25, 50, 75, 100];

export class Times {

  constructor(host, source) {
    this.source = source;
    this.scale = element('div', { class: 'q-scale', 'aria-hidden': 'true' });
    this.rows = element('ol', { class: 'q-spans' });
    host.append(this.scale, this.rows);
  }

  update({ run, spans, instances }) {
    const from = new Date(run.started).getTime();
    const to = Math.max(from + 1000, run.ended ? new Date(run.ended).getTime() : this.source.now());
    syncChildren(this.scale, MARK_PERCENTS, percent => percent, () => element('span'), (mark, percent) => {
      mark.style.left = `${percent}%`;
      setText(mark, clock(from + (to - from) * percent / 100));
    });
    syncChildren(this.rows, rowsOf(spans, instances), row => row.key, newRow,
      (item, row) => fillRow(item, row, { from, to }));
  }
}

function newRow(row) {
  return element('li', { class: `q-span-row q-span-${row.kind}` },
    element('span', { class: 'q-span-name', text: row.name, title: row.name }),
    element('span', { class: 'q-track', role: 'img' }),
    element('span', { class: 'q-took' }));
}

function fillRow(item, { spans, depth }, range) {
  const [name, track, total] = item.children;
  name.style.paddingInlineStart = `${depth}em`;
  syncChildren(track, spans, span => span.started, () => element('span', { class: 'q-span' }),
    (bar, span) => drawBar(bar, span, range));
  track.setAttribute('aria-label', spans.map(span => spanLabel(span, activeMillis(span, range.to))).join('; '));
  const passes = spans.reduce((sum, span) => sum + span.times, 0);
  const millis = spans.reduce((sum, span) => sum + activeMillis(span, range.to), 0);
  setText(total, passes > 1 ? `${duration(millis)} in ${passes}` : duration(millis));
}

function drawBar(bar, span, { from, to }) {
  const end = span.ended ? new Date(span.ended).getTime() : to;
  const begin = new Date(span.started).getTime();
  const left = Math.min(100 - MIN_BAR_PERCENT, Math.max(0, 100 * (begin - from) / (to - from)));
  bar.style.left = `${left}%`;
  bar.style.width = `${Math.min(100 - left, Math.max(MIN_BAR_PERCENT, 100 * (end - begin) / (to - from)))}%`;
  bar.classList.toggle('q-span-on', !span.ended);
  bar.classList.toggle('q-span-cancelled', span.cancelled);
  bar.title = spanLabel(span, activeMillis(span, to));
}

// Does not count the pauses between the passes of a repeated step.
export function activeMillis(span, now) {
  return span.ended || span.times > 1 ? span.millis : Math.max(0, now - new Date(span.started));
}

function spanLabel(span, millis) {
  const end = span.ended ? `to ${moment(span.ended)}` : 'until now';
  const length = span.times > 1 ? `${span.times} times, ${duration(millis)} in all` : duration(millis);
  return `from ${moment(span.started)} ${end}, ${length}${span.cancelled ? ', interrupted' : ''}`;
}

// Groups the spans into one row per activity. The rows of a called process follow the row of the call.
function rowsOf(spans, instances) {
  const rows = new Map();
  for (const span of spans) {
    const key = `${span.instance} ${span.activity}`;
    if (!rows.has(key)) {
      const { instance, activity, name, kind } = span;
      rows.set(key, { key, instance, activity, name, kind, spans: [] });
    }
    rows.get(key).spans.push(span);
  }
  const calledBy = row => instances.filter(each => each.parent === row.instance && each.calledFrom === row.activity);
  const rowsIn = (instance, depth) => [...rows.values()].filter(row => row.instance === instance.id)
    .flatMap(row => [{ ...row, depth }, ...calledBy(row).flatMap(called => rowsIn(called, depth + 1))]);
  return rowsIn(instances[0], 0);
}
