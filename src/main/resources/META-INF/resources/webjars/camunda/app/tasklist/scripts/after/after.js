// Follows the run after a person has submitted one of Tasklist's own forms.

import { fetchJson, urlOf } from '../../../../../assets/runs/source.js';
import { followRun, selectedTask } from './follow.js';

const SUBMIT_PATH = /\/(process-definition|task)\/(?:key\/)?([^/]+)\/(?:submit-form|start|complete)$/;

async function followSubmitted(kind, id, responseText, leftTask) {
  const run = kind === 'task' ? (await fetchJson(urlOf(`runs/of-task/${id}`))).run : JSON.parse(responseText).id;
  if (run) {
    followRun(run, leftTask);
  }
}

// Tasklist has no plugin event for a submitted form, so this watches its requests.
const open = XMLHttpRequest.prototype.open;
XMLHttpRequest.prototype.open = function (method, url, ...more) {
  const submission = method.toUpperCase() === 'POST' && new URL(url, location).pathname.match(SUBMIT_PATH);
  if (submission) {
    const leftTask = selectedTask();
    this.addEventListener('load', () => {
      if (this.status >= 200 && this.status < 300) {
        followSubmitted(submission[1], submission[2], this.responseText, leftTask).catch(error => console.error(error));
      } else {
        // The error message is at the top of the form.
        setTimeout(() => document.querySelectorAll('.modal, .modal-body')
          .forEach(part => part.scrollTo({ top: 0 })), 200);
      }
    });
  }
  return open.call(this, method, url, ...more);
};
