import { createRoot } from "react-dom/client";

const container = typeof document === "undefined" ? null : document.querySelector("#__docusaurus:empty");

/** Until its build has finished, `npm start` serves pages without content (src/tools/site/empty-page.ts). */
export const WAS_SERVED_EMPTY: boolean = container !== null;

// Docusaurus renders into this root instead of hydrating.
if (container !== null) Object.assign(window, { docusaurusRoot: createRoot(container) });
