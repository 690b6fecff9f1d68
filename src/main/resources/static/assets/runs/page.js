// For pages without a script of their own: formats the times and starts the clock.

import { showTimes } from './words.js';

showTimes();
