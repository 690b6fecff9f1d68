// The link to the file that a person hands to whoever helps with a run.

import { element } from './elements.js';
import { RunSource } from './source.js';

export const bundleLink = run => element('a', {
  href: new RunSource(run).address('support-bundle.json'), download: true, text: 'Support bundle',
  title: 'Names and addresses are masked. Nothing is sent anywhere.',
});
