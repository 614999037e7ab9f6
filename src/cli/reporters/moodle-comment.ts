// An import into Moodle replaces a whole comment, so it must repeat what the teacher wrote around earlier feedback.
// A worksheet may have lost the comment's tags, so feedback begins and ends with marks in plain text. The closing mark
// has a checksum, which shows whether the teacher wrote between them. Whatever may be the teacher's is kept.
import { createHash } from "node:crypto";

const OPENING = "kube-workbook: ";
const BODY = `((?:(?!(?:<pre[^>]*>)?${OPENING})[^])*?)`;
const FEEDBACK = new RegExp(`(<pre[^>]*>)?${OPENING}${BODY}(?:\\[kube-workbook (\\w{8})\\](</pre>)?|</pre>)`, "g");

/** Puts the feedback in the place of the earlier one, or else at the end. Both comments are HTML. */
export function withFeedback(comment: string, feedback: string): string {
  // A learner's text must not look like a mark. The no-break space survives Moodle's editor.
  const text = feedback.trimEnd().replaceAll(/(?<=kube-workbook:|\[kube-workbook) /g, "\u00a0");
  const body = escapeHtml(text).replaceAll("\n", "<br>");
  const fresh = `<pre>${OPENING}${body}<br>[kube-workbook ${checksumOf(body)}]</pre>`;
  for (const match of comment.matchAll(FEEDBACK)) {
    const rest = teachersPartOf(match);
    if (rest !== undefined)
      return comment.slice(0, match.index) + fresh + rest + comment.slice(match.index + match[0].length);
  }
  return comment.trim() + fresh;
}

/** What remains of earlier feedback when it is replaced. Undefined if it must stay whole. */
function teachersPartOf([, startTag, body = "", checksum, endTag]: RegExpExecArray): string | undefined {
  if (checksum === undefined) return startTag === undefined ? undefined : addedLinesIn(body);
  if (checksum !== checksumOf(body)) return undefined;
  // If only one of the tags is next to a mark, the other one encloses the teacher's text.
  return startTag !== undefined && endTag !== undefined ? "" : (startTag ?? endTag ?? "");
}

/** The last line of a lab, after which a teacher may have gone on typing, and the other lines of a report. */
const TOTAL = /^(?: {2}|✗ .*(?:: |：))?[\d.?]+(?: of |\/)[\d.]+ (?:points|分)(?: · .* · \d+ (?:ms|毫秒))?/;
const REPORT_LINE = /^(?: {2}|[✓✗?] |.*_assignsubmission_)/;

/** In a stored comment without a closing mark, our lines are known only by their form. */
function addedLinesIn(body: string): string {
  const added = body
    .split(/<br\s*\/?>|\n/)
    .map((line, index) => {
      if (TOTAL.test(line)) return line.replace(TOTAL, "").trim();
      return index === 0 || REPORT_LINE.test(line) ? "" : line.trim();
    })
    .filter((line) => line !== "");
  return added.length === 0 ? "" : `<pre>${added.join("<br>")}</pre>`;
}

/** Counts only letters, digits and emoji, because an editor rewrites tags, entities and white space. */
function checksumOf(html: string): string {
  const letters = html.replaceAll(/<\/?(?:br|span)\b[^>]*>|&#?\w+;|[^\p{L}\p{N}\p{Emoji_Presentation}]/gu, "");
  return createHash("sha256").update(letters).digest("hex").slice(0, 8);
}

/** Also escapes the signs that would look like a formula after an entity's semicolon. */
function escapeHtml(text: string): string {
  return text.replaceAll(/[&<>;][&<>;=+@\s-]*/g, (run) => run.replaceAll(/\S/g, (sign) => `&#${sign.codePointAt(0)};`));
}
