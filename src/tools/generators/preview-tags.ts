// Names a link preview in each page of a built site.
import { existsSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";

export const HOME = "home";

const TAG = /<meta property="og:image" content="[^"]*">/;

/** A page gets the first image that exists: that of its subject, of one of its explorables, or of the home page. */
export function addPreviewTags(directory: string): void {
  const site = publicUrlOf(directory);
  const pages = readdirSync(directory, { recursive: true, encoding: "utf8" }).filter((path) => path.endsWith(".html"));
  for (const page of pages) {
    const html = readFileSync(join(directory, page), "utf8").replace(TAG, "");
    const explorables = html.match(/(?<=<figure data-explorable="?)[\w-]+/g) ?? [];
    const candidates = [`series-${chapterIn(html)}`, ...explorables.map((one) => figurePreviewOf(one, html))];
    const id = candidates.find((one) => existsSync(join(directory, previewPath(one)))) ?? HOME;
    const tag = `<meta property="og:image" content="${new URL(previewPath(id), site).href}">`;
    writeFileSync(join(directory, page), html.replace("</title>", `</title>${tag}`));
  }
}

/** A figure has words, so its image is named after the language of the page that shows it. */
export function figurePreviewOf(explorable: string, html: string): string {
  return `${explorable}.${/<html [^>]*?\blang="?([\w-]+)/.exec(html)?.[1] ?? ""}`;
}

function chapterIn(html: string): string {
  return /<html [^>]*docs-doc-id-book\/([\w-]+)/.exec(html)?.[1] ?? "";
}

/** The address that the site was built for. The build may have removed the quotes around attributes. */
export function publicUrlOf(directory: string): URL {
  const home = join(directory, "index.html");
  const [, url] = /rel="?canonical"? href="?([^\s">]+)/.exec(readFileSync(home, "utf8")) ?? [];
  if (url === undefined) throw new Error(`${home} has no canonical link. Build the site again.`);
  return new URL(url);
}

export function previewPath(id: string): string {
  return `img/previews/${id}.jpg`;
}
