import { readFileSync } from "node:fs";
import { basename } from "node:path";
import { readYaml } from "../../translations/data.ts";
import { claimPath } from "../../ui/contents/claim.ts";
import { sourceNoteCiting } from "../site-data/claims.ts";
import type { StoredHeading } from "../site-data/note-headings.ts";
import { type Node, SOURCE_NOTES } from "./link-claims.ts";
import { readCatalog } from "./site-languages.ts";

const FILE = "docs/note-headings.yaml";

interface Source {
  readonly path: string;
  readonly value: string;
}

/**
 * A remark plugin. The page of source notes links each of their headings to the section that explains it. This quotes
 * the heading at the top of that section, as a link to the chapter's comment on it, or else to its claim.
 */
export function quoteNoteHeadings({ siteDir }: { readonly siteDir: string }): (tree: Node, source: Source) => void {
  const headings = readYaml(readFileSync(FILE, "utf8"), FILE) as readonly StoredHeading[];
  const label = readCatalog(siteDir, "claims").sourceNotes();
  return (tree, { path, value }) => {
    const quote = ({ claim, english, chinese }: StoredHeading): Node => {
      const comment = sourceNoteCiting(value, claim);
      const url = comment === undefined ? claimPath(claim) : `#${comment}`;
      const words = [inLanguage("en", english), { type: "text", value: " · " }, inLanguage("zh-Hans", chinese)];
      return {
        type: "paragraph",
        data: { hProperties: { className: ["claim-line", "note-heading"], ...SOURCE_NOTES } },
        children: [
          { type: "text", value: `${label} ` },
          { type: "link", url, children: words },
        ],
      };
    };
    tree.children = (tree.children ?? []).flatMap((node) => {
      const section = `${basename(path, ".mdx")}#${anchorOf(node)}`;
      return [node, ...headings.filter((heading) => heading.section === section).map(quote)];
    });
  };
}

/** Docusaurus has given each heading its id, and has put the title into a `header`. */
function anchorOf({ type, name, data }: Node): string | undefined {
  if (name === "header") return "";
  return type === "heading" ? (data as { readonly id?: string } | undefined)?.id : undefined;
}

function inLanguage(lang: string, value: string): Node {
  return { type: "emphasis", data: { hName: "span", hProperties: { lang } }, children: [{ type: "text", value }] };
}
