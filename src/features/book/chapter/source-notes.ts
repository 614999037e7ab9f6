/** The key in `localStorage` that remembers whether source notes are shown. */
export const SOURCE_NOTES_KEY = "kube-workbook-source-notes";

/** Set on the root element while source notes are shown. */
export const SOURCE_NOTES_ATTRIBUTE = "data-show-notes";

/** In the query of a link that leads to a source note. It shows the notes for this visit, without storing that choice. */
export const SOURCE_NOTES_QUERY = "notes";

/** The address of a place in a page, with the source notes shown. */
export function withSourceNotes(url: string): string {
  return url.replace(/#|$/, `?${SOURCE_NOTES_QUERY}$&`);
}

/** The `:::source` blocks of a page count from 1. */
export function sourceNoteId(number: number): string {
  return `source-note-${number}`;
}

/** Runs before the first paint, so that the page does not shift when the notes appear. */
export const RESTORE_SOURCE_NOTES: string = `try{document.documentElement.toggleAttribute("${SOURCE_NOTES_ATTRIBUTE}",new URLSearchParams(location.search).has("${SOURCE_NOTES_QUERY}")||localStorage.getItem("${SOURCE_NOTES_KEY}")==="true")}catch{}`;
