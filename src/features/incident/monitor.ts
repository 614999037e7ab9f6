import type { IncidentMonitor } from "@workbook/labs";
import type { SessionFrame } from "../../runtime/protocol/session.ts";

/** What an incident's lab adds to each frame. */
export function monitorOf(frame: SessionFrame | undefined): IncidentMonitor {
  return frame?.extra ?? {};
}
