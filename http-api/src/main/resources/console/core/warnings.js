// The API's warnings about the latest change. Every page shows them, unless a dialog or a preview already has.

/** @type {string[]} */
let unread = [];

export const unreadWarnings = () => unread;

/** @param {string[]} warnings replace the earlier ones, and fire the event `warned` */
export function setWarnings(warnings) {
  if (unread.length + warnings.length === 0) return;
  unread = warnings;
  dispatchEvent(new Event('warned'));
}

/** @param {string[] | null | undefined} shown warnings that the user sees in another place */
export function markRead(shown) {
  setWarnings(unread.filter((each) => !shown?.includes(each)));
}
