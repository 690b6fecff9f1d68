// Decides which fields of a start form stand under "More options", on our page and in Tasklist. An editor's own fields
// never do.

// By start variable, each with the text that means "not set".
const RARE = {
  onlyNodes: '', onlyRemaining: '', batchBy: '', pauseAfterFirst: '', pauseBetween: '', notAfter: '', leaveOut: '', planOnly: '',
  drainLimit: '30 minutes',
};
// The usual options of a leave, which a reboot has besides its own.
const RARE_BESIDE_PATCH = ['serviceGroups', 'movedGroups'];

/** @typedef {{key: string, host: HTMLElement}} FormRow */

/** @param {FormRow[]} rows @returns {FormRow[]} */
export function rareRows(rows) {
  const hasPatch = rows.some(({ key }) => key === 'patch');
  return rows.filter(({ key }) => Object.hasOwn(RARE, key) || (hasPatch && RARE_BESIDE_PATCH.includes(key)));
}

/** @param {FormRow} row */
export function isSet({ key, host }) {
  const input = host.querySelector('input, select, textarea');
  if (input.type === 'radio') {
    return !input.checked;
  }
  return input.type === 'checkbox' ? input.checked : input.value !== (RARE[key] ?? '');
}
