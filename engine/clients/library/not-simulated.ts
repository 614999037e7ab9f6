import { explanationOf, gapIn, type NotSimulated } from "../../foundations/kernel/not-simulated.ts";
import type { CommandAnswer, CommandAsk } from "./command.ts";

type Steps<Result> = Generator<CommandAsk, Result, CommandAnswer>;

/** Ends a command that was asked for something that is not simulated; the result is its exit code. */
export function* refuseUnsimulated(
  command: string,
  what: string,
  { code = 1, ...advice }: { readonly instead?: string; readonly code?: number } = {},
): Steps<number> {
  const gap = { command, what, ...advice };
  yield { kind: "print", to: "stderr", text: `${command}: ${explanationOf(gap)}\n` };
  yield* reportGap(gap);
  return code;
}

/** Records a gap without printing it. */
export function* reportGap(gap: NotSimulated | undefined): Steps<void> {
  if (gap !== undefined) yield { kind: "not-simulated", gap };
}

/** Prints one of the command's own problems or warnings, and records it if it is a gap. */
export function* printProblem(text: string): Steps<void> {
  yield { kind: "print", to: "stderr", text };
  yield* reportGap(gapIn(text, ""));
}

/** Source: `flux install --export`, with the controllers for images. */
const OTHER_FLUX_KINDS =
  /^(?:helm HelmRelease|source (?:Bucket|ExternalArtifact|HelmChart|(?:Helm|OCI)Repository)|notification (?:Alert|Provider|Receiver)|image Image(?:Policy|Repository|UpdateAutomation))$/;

/** Explains a kind that the server lacks only because the simulated Flux does. */
export function missingKindNotice({
  apiVersion,
  kind,
}: Readonly<Record<"apiVersion" | "kind", string>>): string | undefined {
  if (!OTHER_FLUX_KINDS.test(apiVersion.replace(/\.toolkit\.fluxcd\.io\/.*/, " ") + kind)) return undefined;
  const instead = kind.startsWith("Helm")
    ? "commit the output of helm template"
    : "only GitRepository and Kustomization are";
  return explanationOf({ what: `Flux's kind ${kind}`, instead });
}
