// Names a link preview in each page of a built site.
import { existsSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";

export const HOME = "home";

/** A page gets the image of its first explorable that has one, or else that of the home page. */
export function addPreviewTags(directory: string): void {
  const site = publicUrlOf(directory);
  const pages = readdirSync(directory, { recursive: true, encoding: "utf8" }).filter((path) => path.endsWith(".html"));
  for (const page of pages) {
    const html = readFileSync(join(directory, page), "utf8");
    if (html.includes('<meta property="og:image"')) continue;
    const explorables = html.match(/(?<=<figure data-explorable="?)[\w-]+/g) ?? [];
    const id = explorables.find((one) => existsSync(join(directory, previewPath(one)))) ?? HOME;
    const tag = `<meta property="og:image" content="${new URL(previewPath(id), site).href}">`;
    writeFileSync(join(directory, page), html.replace("</title>", `</title>${tag}`));
  }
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
