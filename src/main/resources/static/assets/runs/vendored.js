// Loads bpmn-js and uPlot on demand. They would register with Tasklist's RequireJS instead of setting their globals, so
// `define` is hidden while they load.

// A self-contained page already includes both libraries and their styles.
const selfContained = 'selfContained' in document.documentElement.dataset;
const assets = new URL('../', import.meta.url);
const loaded = new Map();

function loadScript(path) {
  return new Promise((resolve, reject) => {
    const tag = document.createElement('script');
    tag.src = new URL(path, assets).href;
    tag.onload = resolve;
    tag.onerror = () => reject(new Error(`${path} could not be loaded`));
    document.head.append(tag);
  });
}

export function loadStyle(path) {
  const href = new URL(path, assets).href;
  if (!selfContained && ![...document.styleSheets].some(sheet => sheet.href === href)) {
    const link = document.createElement('link');
    link.rel = 'stylesheet';
    link.href = href;
    document.head.append(link);
  }
}

let loadQueue = Promise.resolve();

function loadOnce(path, global) {
  if (selfContained) {
    return Promise.resolve(window[global]);
  }
  if (!loaded.has(path)) {
    loadQueue = loadQueue.then(async () => {
      const define = window.define;
      window.define = undefined;
      try {
        await loadScript(path);
      } finally {
        window.define = define;
      }
    });
    loaded.set(path, loadQueue.then(() => window[global]));
  }
  return loaded.get(path);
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
