// Puts the bar on the lab's page. A lab that runs without Quiesce does not serve this file, and has no bar.

import { fetchBar, showBar } from './bar.js';

await showBar(await fetchBar());
