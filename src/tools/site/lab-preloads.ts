// A link to a lab opens its chapter's page, which would discover the lab's files in five round trips.
// So that page gets a script that asks for them all at once if its address names a lab.
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { type Lab, labs } from "@workbook/labs";
import { ROOT } from "../../lab-files/chapters.ts";
import { cardNameOf, isAidedLevel } from "../../runtime/protocol/card.ts";
import { COMMON_TEXT } from "../../ui/loading/common-text.ts";
import { readPages } from "../site-data/book.ts";
import type { FetchedFile, FetchedFiles } from "../site-data/fetched-files.ts";
import type { ClientFiles } from "./docusaurus-steps.ts";

/** The ends of what `src/features/lab/launcher.tsx` imports for a level before the finale, and for any other lab. */
const LEVEL_SCREENS = ["/first-frame.tsx", "/level-first-frame.tsx", "/level-screen.tsx"];
const LAB_SCREENS = ["/first-frame.tsx", "/lab-screen.tsx"];

/** Labs that share most of their files: by id, each one's own, and then the shared ones. */
type Group = readonly [own: Readonly<Record<string, readonly string[]>>, shared: readonly string[]];

/** `root` is the address of the files that all languages share. */
export function addLabPreloads(outDir: string, root: string, client: ClientFiles, { files }: FetchedFiles): void {
  const dataOf = (name: string): readonly FetchedFile[] => files.filter((file) => file.name === `${name}.json`);
  const cardOf = (kind: string, { id }: Lab): readonly FetchedFile[] => dataOf(`${kind}-${cardNameOf(id)}`);
  const codeOf = (end: string): readonly string[] =>
    client.imports.flatMap(([request, loaded]) => (request.endsWith(end) ? loaded : []));
  const ownFilesOf = (lab: Lab): readonly string[] => [
    ...cardOf("bench", lab).map(({ path }) => path),
    ...(typeof lab.picture === "object" ? codeOf(`/${lab.picture.view}/drawing.tsx`) : []),
  ];
  const inChapters = labs.filter(({ stage }) => stage === undefined);
  const labsByPage = Map.groupBy(inChapters, (lab) => cardOf("bench", lab)[0]?.page);
  for (const page of readPages(ROOT)) {
    const placed = labsByPage.get(page.id);
    if (placed === undefined) continue;
    const data = [...placed.flatMap((lab) => cardOf("lab", lab)), ...dataOf(COMMON_TEXT)].map(({ path }) => path);
    const groups = Array.from(Map.groupBy(placed, isAidedLevel), ([isAided, alike]): Group => [
      Object.fromEntries(alike.map((lab) => [lab.id, ownFilesOf(lab)])),
      [...new Set([...data, ...(isAided ? LEVEL_SCREENS : LAB_SCREENS).flatMap(codeOf)])],
    ]);
    const script = `(${preload.toString()})(...${JSON.stringify([root, groups])})`.replaceAll(/\s+/g, " ");
    const file = join(outDir, page.path, "index.html");
    writeFileSync(file, readFileSync(file, "utf8").replace("</title>", `</title><script>${script}</script>`));
  }
}

/** Runs in the page as one line. The page's own scripts come first, so that it hydrates while the rest downloads. */
function preload(root: string, groups: readonly Group[]): void {
  const id = new URLSearchParams(location.search).get("lab") ?? "";
  const paths = groups.flatMap(([own, shared]) => (Object.hasOwn(own, id) ? [own[id] ?? [], shared].flat() : []));
  addEventListener("DOMContentLoaded", () => {
    for (const path of new Set(paths)) {
      const link = Object.assign(document.createElement("link"), { rel: "preload", href: root + path });
      link.fetchPriority = "low";
      if (path.endsWith(".json")) Object.assign(link, { as: "fetch", crossOrigin: "anonymous" });
      else link.as = path.endsWith(".css") ? "style" : "script";
      document.head.append(link);
    }
  });
}
