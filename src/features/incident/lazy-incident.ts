import { lazy, type LazyExoticComponent } from "react";
import { preloadParts, warmWorker } from "../../runtime/client/new-worker.ts";
import type { Incident } from "./incident.tsx";

/** The worker writes the ticket, so it loads while the screen does. */
export const LazyIncident: LazyExoticComponent<typeof Incident> = lazy(async () => {
  warmWorker();
  preloadParts(["practice", "data-incidents"]);
  return { default: (await import("./incident.tsx")).Incident };
});
