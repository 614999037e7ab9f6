// The page that `npm start` shows until the book is built. It has its own texts, because the catalogs need packages that are not installed yet.
import type { Progress } from "./build-progress.ts";
import texts from "./progress-text.json" with { type: "json" };

type Text = Record<"running" | "runningAdvice" | "failed" | "failedAdvice" | "stopped", string> & { steps: string[] };

const TEXTS: Readonly<Record<string, Text>> = texts;

const LINES_WHILE_RUNNING = 3;

/**
 * @param directory the requested directory at the top of the site, which may be that of a language
 * @param accepted the request's Accept-Language
 */
export function progressPage({ status, step, lines }: Progress, directory: string, accepted: string): string {
  const preferred = Object.keys(TEXTS).find((name) => accepted.startsWith(name.slice(0, 2))) ?? "en";
  const language = Object.hasOwn(TEXTS, directory) ? directory : preferred;
  const text = TEXTS[language] ?? texts.en;
  const state = status === "failed" ? "failed" : "running";
  const steps = text.steps.map((name, index) => `<li${index === step ? ' aria-current="step"' : ""}>${name}</li>`);
  const output = (state === "failed" ? lines : lines.slice(-LINES_WHILE_RUNNING)).join("\n");
  return `<!doctype html><html lang="${language}"><meta charset="utf-8"><meta name="viewport" content="width=device-width">
<title>kube-workbook</title><link rel="icon" href="data:,"><style>${STYLE}</style>
<main><h1>${text[state]}</h1><p>${text[`${state}Advice`]}</p>
${state === "failed" ? "" : `<progress aria-label="${text.running}"></progress><ol>${steps.join("")}</ol>`}
<pre lang="en">${output.replaceAll("&", "&amp;").replaceAll("<", "&lt;")}</pre></main>
<p role="alert" hidden>${text.stopped}</p><script type="module">${SCRIPT}</script></html>`;
}

const STYLE = `
:root { color-scheme: light dark; background: light-dark(#fbfaf7, #14171f); font: 1rem/1.6 system-ui }
body { max-width: 42rem; margin: 12vh auto; padding: 0 1rem }
h1 { font: 500 2.2rem Georgia, serif }
progress { width: 100% }
[aria-current], [role="alert"] { font-weight: bold }
li:has(~ [aria-current])::marker { content: "✓ " }
pre { font-size: 0.8rem; white-space: pre-wrap; overflow-wrap: anywhere }`;

/** Only this page has the header Retry-After. Unchanged content stays in place, so that the reader can select an error. */
const SCRIPT = `
for (;;) {
  await new Promise((resolve) => setTimeout(resolve, 1000));
  const response = await fetch(location.href, { headers: { accept: "text/html" } }).catch(() => undefined);
  document.querySelector("[role=alert]").hidden = response !== undefined;
  if (response === undefined) continue;
  if (!response.headers.has("retry-after")) break;
  const latest = new DOMParser().parseFromString(await response.text(), "text/html").querySelector("main");
  const shown = document.querySelector("main");
  if (!shown.isEqualNode(latest)) shown.replaceWith(latest);
}
location.reload();`;
