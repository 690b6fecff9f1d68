// Links to the files that a person hands to whoever helps with a run.

import { element } from './elements.js';
import { RunSource } from './source.js';

const download = (href, text) =>
  element('a', { href, download: true, text, title: 'Names and addresses are masked. Nothing is sent anywhere.' });

export const bundleLink = run => download(new RunSource(run).address('support-bundle.json'), 'Support bundle');

export const reportLink = (run, number) =>
  download(`${new RunSource(run).address('reports', `${number}.zip`)}?masked=true`, `Bug report ${number}`);
