import ExecutionEnvironment from "@docusaurus/ExecutionEnvironment";
import { WAS_SERVED_EMPTY } from "./empty-page.ts";
import { SITE_ROOT } from "../../ui/site-root.ts";

async function register(): Promise<void> {
  // The build writes the service worker last.
  if (WAS_SERVED_EMPTY) await new Promise((resolve) => addEventListener("site-built", resolve));
  navigator.serviceWorker.addEventListener("controllerchange", reportScripts);
  // The service worker renews a downloaded book in batches, and needs a message for each.
  navigator.serviceWorker.addEventListener("message", reportScripts);
  reportScripts();
  await navigator.serviceWorker.register(`${SITE_ROOT}sw.js`);
}

/** The scripts tell the service worker which build this tab needs. It then checks for a new deployment. */
function reportScripts(): void {
  navigator.serviceWorker.controller?.postMessage({ loaded: Array.from(document.scripts, ({ src }) => src) });
}

// Only the built site has a service worker. Where none is allowed, as in a private window or a sandboxed frame, the site works online only.
if (ExecutionEnvironment.canUseDOM && process.env["NODE_ENV"] === "production") register().catch(() => undefined);
