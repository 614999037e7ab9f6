import { advance, open, trace, type World } from "@workbook/engine";
import type { OpenEditor } from "../protocol/session.ts";
import { lastTraceId } from "./lab-state.ts";

/** A cheap filter for lines with a URL, or with a variable that could hold one. */
const MAY_DOWNLOAD = /:\/\/[\w.-]+\.[a-z]+\/|(?:-f|curl|wget).* "?\$/;

/** A download comes at the start of a line, and a loop around curl must not run for long. */
const TRIAL_MILLIS = 2_000;

/**
 * Runs a line in a fork of the world, to find the first internet file that it needs and the learner has not supplied.
 */
export function findMissingDownload(world: World, line: string): OpenEditor | undefined {
  if (!MAY_DOWNLOAD.test(line)) return undefined;
  for (const { facts } of trace(advance(open(world, line).world, { for: TRIAL_MILLIS }), lastTraceId(world))) {
    const [, url, path] =
      /^not simulated: downloading (.+); save the file as ~\/(\S+)/.exec(String(facts?.["message"])) ?? [];
    if (url !== undefined && path !== undefined) return { line, path, url, text: "" };
  }
  return undefined;
}
