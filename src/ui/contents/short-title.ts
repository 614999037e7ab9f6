/** The part of a chapter's title before its colon, in any language. */
export function shortTitle(title: string): string {
  return title.split(/[:：]/)[0] ?? title;
}
