import { findAndReplace } from "mdast-util-find-and-replace";
import { sourceNoteId } from "../../features/book/chapter/source-notes.ts";
import { claimPath } from "../../ui/contents/claim.ts";
import { readClaims, type StoredClaim } from "../site-data/claims.ts";
import { readCatalog } from "./site-languages.ts";

type Tree = Parameters<typeof findAndReplace>[0];

export interface Node {
  readonly type: string;
  readonly name?: string | null;
  children?: Node[];
  readonly [key: string]: unknown;
}

/** Ids in parentheses, such as (002-47, 002-48), with the space before them. A line may end between two. */
const CLAIM_IDS = /\s?\((00[0-4]-\d{2,3}(?:,\s00[0-4]-\d{2,3})*)\)/g;

/**
 * A remark plugin. A chapter's source cites claim ids after the sentences that teach them. This removes the ids from
 * the prose, and ends each passage with a line of links to those claims.
 */
export function linkClaims({ siteDir }: { readonly siteDir: string }): (tree: Node) => void {
  const claims = new Map(readClaims(siteDir).claims.map((claim) => [claim.id, claim]));
  const claimsText = readCatalog(siteDir, "claims");
  return (tree) => {
    tree.children = withClaimLines(tree.children ?? [], { byId: claims, label: claimsText.sourceNotes() });
  };
}

/** The style sheet hides elements with this attribute until the reader turns on "Show source notes". */
export const SOURCE_NOTES = { "data-source-notes": "" } as const;

/** A remark plugin: a `:::source` block, which comments on the source notes, becomes an element that is hidden by default. */
export function markSourceNotes(): (tree: Node) => void {
  return (tree) => {
    const notes = (tree.children ?? []).filter(isSourceNote);
    const mark = (node: Node): Node => {
      const id = sourceNoteId(notes.indexOf(node) + 1);
      return { ...node, data: { hName: "SourceNote", hProperties: { id } } };
    };
    tree.children = (tree.children ?? []).map((node) => (isSourceNote(node) ? mark(node) : node));
  };
}

function isSourceNote({ type, name }: Node): boolean {
  return type === "containerDirective" && name === "source";
}

interface Claims {
  readonly byId: ReadonlyMap<string, StoredClaim>;
  /** What the line begins with. */
  readonly label: string;
}

/** Inserts a line of links after each passage: before the next heading, lab or quiz, and at the end of a box. */
function withClaimLines(nodes: readonly Node[], claims: Claims): Node[] {
  const result: Node[] = [];
  let passageIds: string[] = [];
  const endPassage = (): void => {
    if (passageIds.length > 0) result.push(lineOf(passageIds, claims));
    passageIds = [];
  };
  for (const node of nodes) {
    if (node.type === "heading" || ["Lab", "Level", "Quiz"].includes(node.name ?? "")) endPassage();
    if (isBox(node)) node.children = withClaimLines(node.children ?? [], claims);
    else passageIds.push(...extractClaimIds(node).filter((id) => !passageIds.includes(id)));
    result.push(node);
  }
  endPassage();
  return result;
}

function isBox({ type }: Node): boolean {
  return type === "admonition" || type === "containerDirective";
}

function extractClaimIds(node: Node): readonly string[] {
  const ids: string[] = [];
  findAndReplace(node as unknown as Tree, [
    CLAIM_IDS,
    (_: string, group: string) => {
      ids.push(...group.split(/,\s/));
      return "";
    },
  ]);
  return ids;
}

function lineOf(ids: readonly string[], claims: Claims): Node {
  const links = ids.map((id) => linkTo(id, claims.byId.get(id)));
  const children = links.flatMap((link, index) => (index === 0 ? [link] : [text(" · "), link]));
  return {
    type: "paragraph",
    data: { hProperties: { className: ["claim-line"], ...SOURCE_NOTES } },
    children: [text(`${claims.label} `), ...children],
  };
}

function linkTo(id: string, claim: StoredClaim | undefined): Node {
  const { chinese } = claim ?? {};
  const hProperties = { title: `${id}: ${claim?.claim ?? ""}`, ...(chinese === undefined ? {} : { lang: "zh-Hans" }) };
  return {
    type: "link",
    url: claimPath(id),
    data: { hProperties },
    children: [text(chinese === undefined ? id : `${id} ${chinese}`)],
  };
}

function text(value: string): Node {
  return { type: "text", value };
}
