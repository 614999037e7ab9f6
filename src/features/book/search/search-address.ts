/** In the query of a result's address: the words to mark. */
export const MARK_QUERY = "mark";
/** The first words of the passage that has them, because a hash can name only its section. */
export const PASSAGE_QUERY = "from";

/** Servers refuse much longer addresses. */
const TEXT_LENGTH_MAX = 1000;

/** Keeps the text of an open search in the page's address, and removes an empty one. */
export function writeSearch(parameter: string, text: string): void {
  const url = new URL(location.href);
  if ((url.searchParams.get(parameter) ?? "") === text) return;
  if (text === "") url.searchParams.delete(parameter);
  else url.searchParams.set(parameter, text.slice(0, TEXT_LENGTH_MAX));
  try {
    // To the router it would be another visit, which resets a filter or a round of the review.
    history.replaceState(history.state, "", url);
  } catch {
    // Safari refuses more than 100 changes in ten seconds.
  }
}
