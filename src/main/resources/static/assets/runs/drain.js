// Shows the progress of a drain as a sentence, a plot and a table. Only an amount that changes has a plot.

import { instanceTitles } from './diagram.js';
import { element, scrollingTable, syncChildren, setText, show } from './elements.js';
import { loadPlotLibrary } from './vendored.js';
import { capitalized, clock, moment } from './words.js';

const HEIGHT = 200;

// Titles and column headers by the stored name of the drain. The headers match those of its decision form.
const DRAINS = {
  'virtual-machines': {
    name: 'Virtual machines', columns: { what: 'Virtual machine', node: 'Node', state: 'State' },
  },
  flush: {
    name: 'Flush',
    columns: { file: 'Disk', guest: 'Guest', node: 'Node', state: 'State', left: 'Left to write (max.)', progress: 'Last progress' },
  },
  volumes: {
    name: 'Open volumes', columns: { what: 'Held by', node: 'Node', state: 'Volume', left: 'Type' },
  },
  recovery: {
    name: 'Recovery', columns: { what: 'Volume', node: 'Source', state: 'State', left: 'Progress' },
  },
};

// These waits have no amount to plot. Each row is a reason for waiting.
const WAITS = {
  leave: {
    name: 'Leave', title: 'Waiting for the leave', columns: { what: 'Reason' },
    whileWaiting: 'The node has not left yet', whenOver: 'Nothing delays the leave',
  },
  join: {
    name: 'Join', title: 'Waiting for the join',
    columns: { what: 'Reason', node: 'Reported by', state: 'State', left: 'Progress' },
    whileWaiting: 'The node has not joined yet', whenOver: 'Nothing delays the join',
  },
  proof: {
    name: 'Proof of the leave', title: 'Verifying the leave', columns: { what: 'Problem' },
    whileWaiting: 'The leave is not confirmed yet', whenOver: 'The nodes agree',
  },
};

const FINISHED = { 'virtual-machines': 'stopped', flush: 'flushed', volumes: 'closed' };
// A wait for a check names its objects.
const OF_CHECK = { what: 'Item', state: 'Detail', node: 'Node' };
const OTHER = { columns: { what: 'Item', node: 'Node', state: 'State', left: 'Remaining' } };

export class DrainView {

  // section: has a heading, and is hidden while the run has no drain
  constructor(section, source, onError) {
    Object.assign(this, { section, source, onError });
    this.chosen = null;
    this.drainButtons = element('p', { class: 'q-others' });
    this.sentence = element('p', { class: 'q-left', 'aria-live': 'polite' });
    this.probe = element('span', { class: 'q-probe', 'aria-hidden': 'true' });
    this.canvas = element('div', { class: 'q-plot', role: 'img', 'aria-label': 'Remaining over time' });
    this.head = element('tr');
    this.body = element('tbody');
    this.table = scrollingTable('Remaining', this.head, this.body);
    section.append(this.drainButtons, this.sentence, this.canvas, this.table, this.probe);
    this.observer = new ResizeObserver(() => this.resize());
    this.observer.observe(this.canvas);
    this.darkTheme = matchMedia('(prefers-color-scheme: dark)');
    this.onThemeChange = () => this.data && this.redraw();
    this.darkTheme.addEventListener('change', this.onThemeChange);
  }

  // A run carries only its newest drain, so another one is fetched. The reader may choose again meanwhile.
  async update(live) {
    this.live = live;
    const { chosen } = this;
    const name = chosen ?? live.drains.at(-1);
    const { drain } = name === undefined || name === live.drain?.name ? live : await this.source.live({ drain: name, commands: 0 });
    if (chosen === this.chosen) {
      this.render({ ...live, drain: name === undefined ? null : drain });
    }
  }

  // Whoever chooses the newest drain follows the run again.
  choose(name) {
    this.chosen = name === this.live.drains.at(-1) ? null : name;
    this.update(this.live).catch(this.onError);
  }

  render(live) {
    const { drain } = live;
    const isOverWithoutTrace = drain?.left === 0 && drain.sentence && !hasPlot(drain) && this.chosen === null;
    show(this.section, drain !== null && !isOverWithoutTrace);
    this.showDrainButtons(live);
    if (!drain) {
      return;
    }
    const wait = WAITS[drain.name];
    setText(this.section.querySelector('h2, h3'), drain.left === 0 ? 'Wait history' : wait?.title ?? 'Remaining');
    const sentence = wait ? waitSentence(wait, drain) : amountSentence(drain);
    setText(this.sentence, `${sentence.replace(/\.$/, '')} (${moment(drain.updated)}).`);
    this.showRows(Array.isArray(drain.rows) && !isOneLine(drain) ? drain.rows : [],
      drain.sentence ? OF_CHECK : (wait ?? DRAINS[drain.name] ?? OTHER).columns);
    show(this.canvas, hasPlot(drain));
    if (hasPlot(drain)) {
      this.updatePlot(drain);
    }
  }

  showDrainButtons({ drain, drains, instances, spans }) {
    show(this.drainButtons, drains.length > 1);
    // When a diagram waits for a command of its own, the drain is stored under the id of the process instance.
    const titles = instanceTitles(instances, spans);
    const newButton = name => element('button', { type: 'button', onclick: () => this.choose(name) });
    syncChildren(this.drainButtons, drains, name => name, newButton, (button, name) => {
      setText(button, (DRAINS[name] ?? WAITS[name])?.name ?? titles.get(name) ?? name);
      button.setAttribute('aria-pressed', String(name === drain?.name));
    });
  }

  updatePlot(drain) {
    const signature = JSON.stringify([drain.name, drain.samples.length, drain.updated]);
    if (signature !== this.signature) {
      this.signature = signature;
      this.data = [drain.samples.map(([millis]) => millis / 1000), drain.samples.map(([, left]) => left)];
      this.drain = drain;
      this.redraw();
    }
  }

  showRows(stored, columns) {
    // Older samples have no file name.
    const rows = stored.map(row => ({ file: row.disk ?? row.what, ...row }));
    const keys = Object.keys(columns).filter(key => rows.some(row => row[key]));
    show(this.table, rows.length > 0);
    syncChildren(this.head, keys, key => columns[key], key => element('th', { scope: 'col', text: columns[key] }));
    syncChildren(this.body, rows, row => JSON.stringify([keys, row]), row => element('tr', {},
      ...keys.map(key => element('td', { text: String(row[key] ?? '') }))));
  }

  async redraw() {
    const uPlot = await loadPlotLibrary();
    if (this.destroyed) {
      return;
    }
    this.chart?.destroy();
    this.chart = new uPlot(this.plotOptions(uPlot), this.data, this.canvas);
    this.canvas.setAttribute('aria-label', `${this.drain.unit} left over time: ${this.data[1].slice(-20).join(', ')}`);
  }

  // CSS cannot style what is drawn on a canvas, so the colours are read from a probe element.
  themeColour(name) {
    this.probe.className = `q-probe q-probe-${name}`;
    return getComputedStyle(this.probe).color;
  }

  plotOptions(uPlot) {
    const [ink, grid, line, fill] = ['ink', 'grid', 'line', 'fill'].map(name => this.themeColour(name));
    const axis = {
      stroke: ink, grid: { stroke: grid, width: 1 }, ticks: { stroke: grid, width: 1 },
      font: '12px system-ui, sans-serif',
    };
    return {
      width: Math.max(200, this.canvas.clientWidth),
      height: HEIGHT,
      legend: { show: false },
      cursor: { drag: { x: false, y: false } },
      scales: { y: { range: [0, Math.max(1, this.drain.total) * 1.05] } },
      axes: [
        { ...axis, space: 90, values: (chart, ticks) => ticks.map(second => clock(second * 1000)) },
        { ...axis, size: 44, incrs: [1, 2, 5, 10, 20, 50, 100, 200, 500, 1000, 2000, 5000, 10000] },
      ],
      series: [{}, {
        label: this.drain.unit, stroke: line, fill, width: 2,
        points: { show: this.data[0].length < 60, size: 5, fill: line },
        paths: uPlot.paths.stepped({ align: 1 }),
      }],
    };
  }

  resize() {
    const width = this.canvas.clientWidth;
    if (this.chart && width > 0 && width !== this.chart.width) {
      this.chart.setSize({ width, height: HEIGHT });
    }
  }

  destroy() {
    this.destroyed = true;
    this.observer.disconnect();
    this.darkTheme.removeEventListener('change', this.onThemeChange);
    this.chart?.destroy();
  }
}

function waitSentence(wait, drain) {
  return drain.left === 0 ? wait.whenOver : wait.whileWaiting;
}

const hasPlot = ({ name, total, samples }) => !WAITS[name] && total > 1 && new Set(samples.map(([, left]) => left)).size > 1;

const isOneLine = ({ sentence, rows }) => rows.length === 1 && sentence === rows[0].what;

// The server phrases an unfinished drain in `known`, and gives the unit in the plural.
function amountSentence({ name, left, total, unit, known, sentence, rows, waitingFor }) {
  if (sentence) {
    // The sentence of a wait for several things repeats the first rows of its table.
    return rows.length > 1 && sentence.startsWith(rows[0].what) ? capitalized(waitingFor) : sentence;
  }
  if (total === 0) {
    return 'There was nothing to wait for';
  }
  const singular = unit.replace(/ies$/, 'y').replace(/(ss|sh|tch|x)es$|([^s])s$/, '$1$2');
  const all = `${total} ${total === 1 ? singular : unit}`;
  return left === 0 ? `${all} ${FINISHED[name] ?? 'done'}` : known;
}
