// Times, durations and sizes in words.

// The Swedish locale ('sv') writes dates and times as ISO 8601 does.
const timeZone = document.documentElement.dataset.zone;
const TIME = new Intl.DateTimeFormat('sv', { timeStyle: 'medium', timeZone });
const MINUTE = new Intl.DateTimeFormat('sv', { dateStyle: 'short', timeStyle: 'short', timeZone });
const DATE_TIME = new Intl.DateTimeFormat('sv', { dateStyle: 'short', timeStyle: 'medium', timeZone });

const AGE_UNITS = [['days', 86400], ['h', 3600], ['min', 60]];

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

export const counted = (count, one, many) => `${count} ${count === 1 ? one : many}`;

// Such as "a, b and c", or "a, b and 7 more" beyond `most` names.
export function listed(names, most, lastSeparator = ' and ') {
  if (names.length > most) {
    return `${names.slice(0, most).join(', ')} and ${names.length - most} more`;
  }
  return names.length > 1 ? names.slice(0, -1).join(', ') + lastSeparator + names.at(-1) : names.join('');
}

// Hours and minutes, with the date unless it is today. A saved record is read on another day, so it always has the date.
export function shortTime(time) {
  const [day, hours] = minute(time).split(' ');
  const isToday = minute(Date.now()).startsWith(day) && !('selfContained' in document.documentElement.dataset);
  return isToday ? hours : `${day} ${hours}`;
}

function ageText(time) {
  const seconds = Math.max(0, Math.floor((Date.now() - new Date(time)) / 1000));
  const [unit, size] = AGE_UNITS.find(([, each]) => seconds >= 2 * each) ?? ['s', 1];
  return `${Math.floor(seconds / size)} ${unit} ago`;
}

// An element such as "40 s ago", which showAges() keeps up to date.
export function age(time) {
  return Object.assign(document.createElement('time'),
    { className: 'q-age', dateTime: time, title: moment(time), textContent: ageText(time) });
}

export function showAges(root) {
  root.querySelectorAll('.q-age').forEach(time => { time.textContent = ageText(time.dateTime); });
}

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

// Whole seconds, or whole minutes from two minutes on.
export function roughly(millis) {
  const minutes = Math.round(millis / 60000);
  if (millis < 120000) {
    return `${Math.round(millis / 1000)} s`;
  }
  return minutes < 120 ? `${minutes} min` : `${Math.floor(minutes / 60)} h ${minutes % 60} min`;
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
