import { readFileSync } from "node:fs";
import { join } from "node:path";
import { readYaml } from "../../translations/data.ts";
import type { Page } from "./book.ts";

const FILE = "docs/moved-sections.yaml";
/** Has the headings that many chapters had. They lead to the section of the same page, if it has one. */
const EVERY_PAGE = "*";

type MovedSections = Readonly<Record<string, Readonly<Record<string, readonly string[]>>>>;

/** The address of the section that replaced each former heading, by `PAGE#ANCHOR`. */
export function forwardMovedSections(siteDir: string, pages: readonly Page[]): Readonly<Record<string, string>> {
  const moved = readYaml(readFileSync(join(siteDir, FILE), "utf8"), FILE) as MovedSections;
  const { [EVERY_PAGE]: common = {}, ...byPage } = moved;
  const pageOf = (id: string): Page => {
    const page = pages.find((candidate) => candidate.id === id);
    if (page === undefined) throw new Error(`${FILE}: there is no page ${id}`);
    return page;
  };
  const forward = (page: Page, target: string, formerIds: readonly string[]): readonly [string, string][] => {
    const [id = "", anchor = ""] = target.includes("#") ? target.split("#") : [page.id, target];
    if (!hasHeading(pageOf(id), anchor)) throw new Error(`${FILE}: ${id} has no heading #${anchor}`);
    const kept = formerIds.find((former) => hasHeading(page, former));
    if (kept !== undefined) throw new Error(`${FILE}: ${page.id} still has the heading #${kept}`);
    return formerIds.map((former) => [`${page.id}#${former}`, `${pageOf(id).path}#${anchor}`]);
  };
  return Object.fromEntries([
    ...Object.entries(common).flatMap(([anchor, formerIds]) =>
      pages.filter((page) => hasHeading(page, anchor)).flatMap((page) => forward(page, anchor, formerIds)),
    ),
    ...Object.entries(byPage).flatMap(([id, targets]) =>
      Object.entries(targets).flatMap(([target, formerIds]) => forward(pageOf(id), target, formerIds)),
    ),
  ]);
}

function hasHeading({ text }: Page, anchor: string): boolean {
  return text.includes(`{/* #${anchor} */}`);
}
