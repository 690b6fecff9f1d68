// For pages without a script of their own: formats the times and starts the clock.

import { startClock, localizeTimes } from './words.js';

localizeTimes();
startClock();
