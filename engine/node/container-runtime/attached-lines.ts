// A line typed in an attached session runs as an exec command, but on behalf of the container's main process: its
// text and output belong in the container's log.
import { splitSessionTrailer } from "../../foundations/formats/client-session.ts";
import type { Millis } from "../../foundations/kernel/process.ts";
import { splitStateReport } from "../../foundations/formats/session-state.ts";
import { linesOf } from "../../foundations/posix/tool.ts";
import { type Container, withLog } from "../state.ts";
import type { LogLine } from "./cri.ts";
import { textOf } from "./log-text.ts";

/** The terminal echoes what is typed. */
export function withEcho(container: Container, typed: string, now: Millis): Container {
  return withTerminalOutput(container, `${typed}\n`, now);
}

/** Logs the line's new output. The report at its end becomes the next prompt. */
export function withAttachedOutput(container: Container, output: readonly LogLine[], now: Millis): Container {
  const report = splitStateReport(textOf(output));
  const { text, session } = splitSessionTrailer(report.text);
  return withTerminalOutput(container, text + (session?.prompt ?? report.prompt ?? ""), now);
}

function withTerminalOutput(container: Container, output: string, at: Millis): Container {
  const lines = linesOf(output).map((text, index, all): LogLine => {
    const isOpen = index === all.length - 1 && !output.endsWith("\n");
    return { at, stream: "stdout", text, ...(isOpen && { isOpen }) };
  });
  return withLog(container, lines);
}
