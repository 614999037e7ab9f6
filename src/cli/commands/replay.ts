import { resolve } from "node:path";
import { parseArgs } from "node:util";
import { digest, ENGINE_VERSION, replay as replayRecording } from "@workbook/engine";
import { InvalidInput } from "../invalid.ts";
import { printable } from "../output/printable.ts";
import { readRecording } from "../input/read-recording.ts";
import { EXIT, type Terminal } from "../terminal.ts";
import { cliText } from "../text.ts";

/** `workbook replay FILE`: runs a recording again and prints its digest; exit 4 when the same engine recorded another. */
export function replay(args: readonly string[], terminal: Terminal): number {
  const { positionals } = parseArgs({ args: [...args], allowPositionals: true, options: {} });
  const [file, ...more] = positionals;
  if (file === undefined || more.length > 0) throw new InvalidInput(cliText.replayUsage());
  const { recording, digest: recordedDigest } = readRecording(resolve(terminal.workingDirectory, file), file);
  const world = replayRecording(recording);
  const found = digest(world);
  terminal.out(`${found}\n`);
  if (recording.engineVersion !== ENGINE_VERSION) {
    terminal.error(
      `${cliText.otherEngine({ recorded: printable(recording.engineVersion), installed: ENGINE_VERSION })}\n`,
    );
  } else if (recordedDigest === undefined && world.simulation.steps !== recording.steps) {
    terminal.error(`${cliText.otherSteps({ recorded: recording.steps, found: world.simulation.steps })}\n`);
  }
  if (recordedDigest === undefined || recordedDigest === found) return EXIT.passed;
  terminal.error(`${cliText.otherResult({ recorded: printable(recordedDigest), found })}\n`);
  // A digest covers the engine's whole state, so only the same engine can be expected to reach it.
  return recording.engineVersion === ENGINE_VERSION ? EXIT.runsDiffer : EXIT.passed;
}
