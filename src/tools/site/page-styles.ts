import { basename } from "node:path";

/**
 * A lazy style sheet normally arrives with a page's scripts, after its served HTML has been painted. A page that needs one
 * from the start names it in `data-styles`, and gets a link to it after the site's own. `urls` are those of the site's assets.
 */
export function withPageStyles(html: string, urls: readonly string[]): string {
  const name = /<main [^>]*data-styles="?([\w-]+)/.exec(html)?.[1];
  if (name === undefined) return html;
  const url = urls.find((one) => basename(one).startsWith(`${name}.`) && one.endsWith(".css"));
  if (url === undefined) throw new Error(`A page needs the style sheet ${name}, which the build did not write.`);
  return html.replace(/<link rel="?stylesheet[^>]*>/, (link) => `${link}<link rel="stylesheet" href="${url}">`);
}
