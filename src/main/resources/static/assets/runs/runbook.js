// Shows the diagram on the page of a runbook. A click on a call activity opens its phase.

import { loadDiagramViewer } from './vendored.js';
import { showTimes } from './words.js';

const ZOOM_STEP = 1.25;

// Leaves a margin around a fitted diagram.
const FIT_SCALE = 0.95;

const container = document.getElementById('runbook-diagram');
const processes = document.getElementById('process');
const errorText = document.getElementById('diagram-error');

let viewer;
let drawing = Promise.resolve();

function zoomBy(factor) {
  const canvas = viewer.get('canvas');
  canvas.zoom(canvas.zoom() * factor, 'auto');
}

function fit() {
  viewer.get('canvas').zoom('fit-viewport', 'auto');
  zoomBy(FIT_SCALE);
}

function openPhase(id) {
  if ([...processes.options].some(option => option.value === id)) {
    processes.value = id;
    redraw();
  }
}

async function createViewer() {
  const BpmnJS = await loadDiagramViewer();
  const created = new BpmnJS({
    container,
    bpmnRenderer: {
      defaultFillColor: 'var(--q-shape)', defaultStrokeColor: 'var(--q-quiet)', defaultLabelColor: 'var(--q-ink)',
    },
    zoomScroll: { enabled: false },
  });
  created.on('element.click', event => openPhase(event.element.businessObject.calledElement));
  document.getElementById('zoom-in').addEventListener('click', () => zoomBy(ZOOM_STEP));
  document.getElementById('zoom-out').addEventListener('click', () => zoomBy(1 / ZOOM_STEP));
  document.getElementById('zoom-fit').addEventListener('click', fit);
  return created;
}

async function draw() {
  viewer ??= await createViewer();
  const response = await fetch(`${container.dataset.source}&process=${encodeURIComponent(processes.value)}`);
  if (!response.ok) {
    throw new Error(`the server answered with status ${response.status}`);
  }
  await viewer.importXML(await response.text());
  fit();
  errorText.hidden = true;
}

// Imports must not overlap.
function redraw() {
  drawing = drawing.then(draw).catch(error => {
    errorText.textContent = `The diagram cannot be shown: ${error.message}`;
    errorText.hidden = false;
  });
}

showTimes();
processes.addEventListener('change', redraw);
redraw();
