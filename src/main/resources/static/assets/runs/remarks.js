// Finds the steps at which people decided to leave something out or to force it.

// The given activity, followed by the call activities above it, up to the root process.
export function callChain(activity, id, instances) {
  const instance = instances.find(each => each.id === id);
  const here = { instance: id, activity };
  return instance?.parent ? [here, ...callChain(instance.calledFrom, instance.parent, instances)] : [here];
}

// The activity of the runbook's own diagram that is, or has called, the given one.
export const rootActivity = (activity, id, instances) => callChain(activity, id, instances).at(-1).activity;

// Maps activities of one process instance to a short remark on what was left out there or in a called process.
export function leftOutIn(instanceId, { leftOut, instances }) {
  const remarks = new Map();
  for (const each of leftOut) {
    const here = callChain(each.activity, each.instance, instances).find(place => place.instance === instanceId);
    if (here) {
      remarks.set(here.activity, remark(each));
    }
  }
  return remarks;
}

function remark({ way, what }) {
  if (way === 'leftOut') {
    return what ? `${what} left out` : 'left out';
  }
  return what ? `${way} with ${what} left` : way;
}
