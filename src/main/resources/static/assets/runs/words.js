// Times, durations and sizes in words.

// The Swedish locale ('sv') writes dates and times as ISO 8601 does.
const timeZone = document.documentElement.dataset.zone;
const TIME = new Intl.DateTimeFormat('sv', { timeStyle: 'medium', timeZone });
const MINUTE = new Intl.DateTimeFormat('sv', { dateStyle: 'short', timeStyle: 'short', timeZone });
const DATE_TIME = new Intl.DateTimeFormat('sv', { dateStyle: 'short', timeStyle: 'medium', timeZone });

const BAR = new Intl.DateTimeFormat('en-GB', {
  weekday: 'short', day: 'numeric', month: 'short', hour: '2-digit', minute: '2-digit',
  timeZone, timeZoneName: 'short',
});

export function showTimes() {
  localizeTimes(document);
  showClock();
}

// Runs the clock in the bar on the server's time. The clock names the time zone.
export function showClock() {
  const bar = document.getElementById('clock');
  if (bar) {
    const serverOffset = Date.parse(bar.dateTime) - Date.now();
    const tick = () => { bar.textContent = BAR.format(new Date(Date.now() + serverOffset)).replaceAll(',', ''); };
    tick();
    setInterval(tick, 5000);
  }
}

export const clock = time => TIME.format(new Date(time));
export const minute = time => MINUTE.format(new Date(time));
export const moment = time => DATE_TIME.format(new Date(time));
export const zoneName = time => BAR.formatToParts(new Date(time)).find(part => part.type === 'timeZoneName').value;
export const capitalized = text => text.charAt(0).toUpperCase() + text.slice(1);

export function duration(millis) {
  if (millis < 1000) {
    return `${Math.round(millis)} ms`;
  }
  if (millis < 10000) {
    return `${(millis / 1000).toFixed(1)} s`;
  }
  const seconds = Math.round(millis / 1000);
  if (seconds < 120) {
    return `${seconds} s`;
  }
  const minutes = Math.floor(seconds / 60);
  return minutes < 120 ? `${minutes} min ${seconds % 60} s` : `${Math.floor(minutes / 60)} h ${minutes % 60} min`;
}

export function bytes(count) {
  if (count < 1024) {
    return `${count} B`;
  }
  return count < 1024 * 1024 ? `${(count / 1024).toFixed(1)} KiB` : `${(count / 1024 / 1024).toFixed(1)} MiB`;
}

// Rewrites each <time> in the time zone of the page.
export function localizeTimes(root) {
  root.querySelectorAll('time[datetime]:not(#clock)').forEach(time => {
    time.textContent = moment(time.dateTime);
    time.title = time.dateTime;
  });
}
