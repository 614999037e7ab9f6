import type { Props } from "@docusaurus/types";
import { withPolicy } from "./finish-site.ts";
import texts from "./progress-text.json" with { type: "json" };

const TEXTS: Readonly<Record<string, typeof texts.en>> = texts;

type Site = Pick<Props, "i18n" | "headTags" | "preBodyTags" | "postBodyTags">;

/**
 * What `npm start` serves for every page of a language until the build has finished. It has the finished site's scripts,
 * which render the page in the browser (src/theme/site/empty-page.ts), and a notice that follows the build.
 */
export function emptyPage({ i18n, headTags, preBodyTags, postBodyTags }: Site, entries: readonly string[]): string {
  const root = i18n.localeConfigs[i18n.defaultLocale]?.baseUrl ?? "/";
  const text = TEXTS[i18n.currentLocale] ?? texts.en;
  const tags = entries.map((path) =>
    path.endsWith(".css")
      ? `<link rel="stylesheet" href="${root}${path}">`
      : `<script src="${root}${path}" defer></script>`,
  );
  return withPolicy(`<!doctype html><html lang="${i18n.currentLocale}"><head><meta charset="utf-8">
<meta name="viewport" content="width=device-width"><title>kube-workbook</title>${headTags}${tags.join("")}</head>
<body>${preBodyTags}<div id="__docusaurus"></div>${postBodyTags}
<div role="status"><div id="build-notice" hidden><style>${STYLE}</style>
<span data-build="running">${text.unfinished}</span>
<span data-build="failed" hidden>${text.failed} <a href="${root}" target="_blank">${text.showError}</a></span>
<span data-build="stopped" hidden>${text.stopped}</span>
<button type="button" class="button-quiet">${text.close}</button></div></div>
<script type="module">${SCRIPT}</script></body></html>`);
}

/** The notice takes the place of the search's own message, which would blame the connection. */
const STYLE = `
.search-said { display: none }
#build-notice {
  position: fixed; right: 0.75rem; top: 4rem; z-index: 300; width: 20rem; padding: 0.5rem 0.75rem; font-size: 0.85rem;
  background: var(--ifm-background-surface-color); border: 1px solid var(--ifm-color-emphasis-400); border-radius: 0.5rem }
#build-notice :is(a, button) { display: block; margin-top: 0.25rem }`;

/** The notice appears when the reader turns to what is unfinished, or when the state changes. A service worker leaves HEAD requests alone. */
const SCRIPT = `
const notice = document.querySelector("#build-notice");
notice.querySelector("button").addEventListener("click", () => (notice.hidden = true));
addEventListener("focusin", ({ target }) => (notice.hidden &&= target.closest(".search, .progress-page") === null));
let shown = "running";
for (;;) {
  await new Promise((resolve) => setTimeout(resolve, 1000));
  const request = fetch(location.href, { method: "HEAD", cache: "no-store" });
  const state = await request.then(({ headers }) => headers.get("workbook-build"), () => "stopped");
  if (state === null) break;
  if (state === shown) continue;
  shown = state;
  notice.hidden = false;
  for (const text of notice.querySelectorAll("[data-build]")) text.hidden = text.dataset.build !== state;
}
notice.remove();
dispatchEvent(new Event("site-built"));`;
