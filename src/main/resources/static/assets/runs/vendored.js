// Loads bpmn-js and uPlot on demand. They would register with Tasklist's RequireJS instead of setting their globals, so
// `define` is hidden while they load.

import { element } from './elements.js';

// A self-contained page already includes both libraries and their styles.
const selfContained = 'selfContained' in document.documentElement.dataset;
const assets = new URL('../', import.meta.url);
let lastLoad = Promise.resolve();

export function loadStyle(path) {
  const href = new URL(path, assets).href;
  if (!selfContained && ![...document.styleSheets].some(sheet => sheet.href === href)) {
    document.head.append(element('link', { rel: 'stylesheet', href }));
  }
}

function loadScript(path) {
  const { define } = window;
  window.define = undefined;
  return new Promise((resolve, reject) => {
    const onerror = () => reject(new Error(`${path} could not be loaded`));
    document.head.append(element('script', { src: new URL(path, assets).href, onload: resolve, onerror }));
  }).finally(() => { window.define = define; });
}

// Libraries load one after the other, because each puts `define` back. The next call repeats a load that failed.
async function loadOnce(path, global) {
  const loadIfMissing = () => window[global] ?? loadScript(path);
  lastLoad = lastLoad.then(loadIfMissing, loadIfMissing);
  await lastLoad;
  return window[global];
}

export function loadDiagramViewer() {
  loadStyle('vendor/bpmn-js/diagram-js.css');
  loadStyle('vendor/bpmn-js/bpmn-js.css');
  return loadOnce('vendor/bpmn-js/bpmn-navigated-viewer.production.min.js', 'BpmnJS');
}

export function loadPlotLibrary() {
  loadStyle('vendor/uplot/uPlot.min.css');
  return loadOnce('vendor/uplot/uPlot.iife.min.js', 'uPlot');
}
