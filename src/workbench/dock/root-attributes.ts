/** The key in `localStorage` that remembers a closed dock. */
export const DOCK_KEY = "workbook.preference.dock";

/** Set on the root element while the dock is closed. */
export const DOCK_CLOSED = "data-dock-closed";

/** Set on the root element of a chapter. With `html:has(…)` instead, every change to the page would restyle all of it. */
export const HAS_DOCK = "data-has-dock";

/** Set on the root element while the text has no use for the dock: at a quiz, beside a real cluster, and in an outage until its commands are run. */
export const DOCK_AWAY = "data-dock-away";

/** Runs before the first paint, so that the text column does not move. */
export const RESTORE_DOCK: string = `document.documentElement.toggleAttribute("${HAS_DOCK}",document.documentElement.className.includes("docs-doc-id-book/"));document.documentElement.toggleAttribute("${DOCK_AWAY}",/docs-doc-id-book.(outage-|real-cluster)/.test(document.documentElement.className));try{document.documentElement.toggleAttribute("${DOCK_CLOSED}",localStorage.getItem("${DOCK_KEY}")==="closed")}catch{}`;
