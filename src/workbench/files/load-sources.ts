import { ownFilesText } from "../../text/own-files.ts";
import type { Reader, ReadSources } from "./read-sources.ts";
import type { Source } from "./sources.ts";

/** `readSources`, whose code is loaded at its first use. */
export async function loadSources(sources: readonly Source[], purpose?: Reader): Promise<ReadSources> {
  const reader = await import("./read-sources.ts").catch(() => undefined);
  return reader === undefined
    ? { kind: "refused", message: ownFilesText.notLoaded() }
    : await reader.readSources(sources, purpose);
}
