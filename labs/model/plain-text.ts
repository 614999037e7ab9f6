/** The longest answer that is read as a text. */
export const TEXT_LENGTH_MAX = 200;

/**
 * Normalizes a short answer for comparison, ignoring case, quotes, repeated spaces and a final period. Other dots stay,
 * because addresses contain them.
 */
export function plainText(text: string): string {
  return bareText(text.slice(0, TEXT_LENGTH_MAX))
    .toLowerCase()
    .replace(/[`"']/g, "")
    .replace(/\s+/g, " ")
    .replace(/\.$/, "");
}

/** Replaces full-width characters, Chinese punctuation, dashes and special spaces with their ASCII equivalents. */
export function halfWidth(text: string): string {
  return text
    .normalize("NFKC")
    .replaceAll("。", ".")
    .replaceAll("、", ",")
    .replaceAll("【", "[")
    .replaceAll("】", "]")
    .replace(/[\u2010-\u2015\u2212]/g, "-")
    .replace(/[\u200b\ufeff]/g, "");
}

/** A typed value in half-width characters, without the quotes around it and without a final full stop. */
export function bareText(text: string): string {
  const straight = halfWidth(text)
    .replace(/[“”„「」]/g, '"')
    .replace(/[‘’‚]/g, "'")
    .trim()
    .replace(/\.$/, "");
  return straight.replace(/^(["'`])(.*?)\.?\1$/, "$2").trim();
}
