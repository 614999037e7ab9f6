/** The key in `localStorage` that remembers whether source notes are shown. */
export const SOURCE_NOTES_KEY = "kube-workbook-source-notes";

/** Set on the root element while source notes are shown. */
export const SOURCE_NOTES_ATTRIBUTE = "data-show-notes";

/** Runs before the first paint, so that the page does not shift when the notes appear. */
export const RESTORE_SOURCE_NOTES: string = `try{document.documentElement.toggleAttribute("${SOURCE_NOTES_ATTRIBUTE}",localStorage.getItem("${SOURCE_NOTES_KEY}")==="true")}catch{}`;
