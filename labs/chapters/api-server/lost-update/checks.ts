// The learner's two scripts each add five keys ("signatures") to the ConfigMap `board`, concurrently.
import { type Fault, objectAt, type World } from "@workbook/engine";
import { failedCommand } from "../../../checks/failed-command.ts";
import { observe, show } from "../../../authoring/steps.ts";
import { atTheEnd, checksFor } from "../../../checks/temporal.ts";
import { advanceWhen, exec, open } from "../../../checks/unrecorded.ts";
import type { Drawn, Evaluator, Evidence, Failure } from "../../../model/lab.ts";
import type { LabCode } from "../../../model/lab-code.ts";
import type { Run } from "../../../model/run.ts";
import { phrase } from "../../../model/phrase.ts";

const WRITERS = ["left", "right"] as const;
type Writer = (typeof WRITERS)[number];
const SIGNATURES = 5;

/** Schedules 0 to 3 run both scripts. The other two run one script each. */
const SOLE_WRITER_BY_SCHEDULE: Readonly<Record<number, Writer>> = { 4: "left", 5: "right" };
/** The longest wait for a script's first signature. */
const SLEEP_MILLIS_MAX = 12_000;

const OVERWRITE = `const path = "/api/v1/namespaces/default/configmaps/board";
const board = api.get(path);
api.patch(path, { data: { other: "there" } }, "merge");
delete board.metadata.resourceVersion;
api.update(path, board);
`;

const RUNS: readonly Run[] = [
  {
    steps: [
      { path: "overwrite.ts", text: OVERWRITE },
      "node overwrite.ts",
      show("kubectl get configmap board -o yaml"),
      observe("unversioned", ({ world, exitCode }) => {
        if (exitCode !== 0) return "refused";
        return boardIn(world)["other"] === undefined ? "overwrites" : "merges";
      }),
    ],
  },
];

export const code: LabCode = {
  faults: (drawn, world) =>
    writersOf(drawn).map((name) => ({
      atMillis: 1000 + (name === "right" ? (drawn["apartMillis"] ?? 0) : 0),
      told: name,
      steps: [() => [startWriter(name, drawn, world)]],
    })),
  checks: {
    "nothing-lost": atTheEnd(nothingLost),
    "own-hand": atTheEnd(writesOnlyOwnKeys),
    ...checksFor(WRITERS, exitsSuccessfully),
    "title-kept": atTheEnd(({ world }) => {
      return boardIn(world)["title"] === "guests" ? undefined : { kind: "failed", reason: "title-kept", facts: {} };
    }),
  },
  runs: RUNS,
  diagnoses: [
    ...WRITERS.map((name) => failedCommand(`node ${name}.ts`, ["nothing-lost"])),
    { reason: "nothing-lost/given-up", checks: ["nothing-lost"], fits: ({ world }) => usesServerSideApply(world) },
  ],
};

function writersOf({ programs = 0 }: Drawn): readonly Writer[] {
  const soleWriter = SOLE_WRITER_BY_SCHEDULE[programs];
  return soleWriter === undefined ? WRITERS : [soleWriter];
}

/**
 * Delays the faster script so that both begin to sign together. Otherwise an initial sleep would avoid the conflict.
 */
function startWriter(name: Writer, drawn: Drawn, world: World): Fault {
  const sleeps = writersOf(drawn).map((writer) => initialDelayMillis(writer, world));
  const waitMillis = Math.max(...sleeps) - initialDelayMillis(name, world);
  const line = `node ${name}.ts`;
  return { kind: "command", line: waitMillis < NOTICEABLE_MILLIS ? line : `sleep ${waitMillis / 1000}; ${line}` };
}

/** A shorter delay is ordinary processing time, not a sleep. */
const NOTICEABLE_MILLIS = 10;

/** Measures the time until a script's first signature when it runs alone. */
function initialDelayMillis(name: Writer, world: World): number {
  const begun = open(world, `node ${name}.ts`).world;
  const signed = advanceWhen(
    begun,
    (now) => signatureKeys([name]).some((key) => key in boardIn(now)),
    SLEEP_MILLIS_MAX,
  );
  return signed.isReached ? signed.world.simulation.now - world.simulation.now : 0;
}

function signatureKeys(writers: readonly Writer[]): readonly string[] {
  return writers.flatMap((name) => Array.from({ length: SIGNATURES }, (_, index) => `${name}-${index + 1}`));
}

function nothingLost({ world, drawn }: Evidence): Failure | undefined {
  const expectedKeys = signatureKeys(writersOf(drawn));
  const missing = expectedKeys.find((key) => !(key in boardIn(world)));
  if (missing === undefined) return undefined;
  const count = expectedKeys.filter((key) => key in boardIn(world)).length;
  return { kind: "failed", reason: "nothing-lost", facts: { missing, count, wanted: expectedKeys.length } };
}

/** A program that runs alone writes only its own keys, even if the other one has begun. */
function writesOnlyOwnKeys({ world, before, drawn }: Evidence): Failure | undefined {
  const name = SOLE_WRITER_BY_SCHEDULE[drawn["programs"] ?? 0];
  if (name === undefined) return undefined;
  const allowed = ["title", ...signatureKeys([name])];
  const forged =
    Object.keys(boardIn(world)).find((key) => !allowed.includes(key)) ?? findForgedKeyAfterOtherStarts(before, name);
  return forged === undefined ? undefined : { kind: "failed", reason: "own-hand", facts: { forged, name } };
}

function findForgedKeyAfterOtherStarts(before: World, name: Writer): string | undefined {
  const [first = "", ...rest] = signatureKeys(WRITERS.filter((other) => other !== name));
  const signFirst = `kubectl patch configmap board --type=merge -p '{"data":{"${first}":"signed"}}'`;
  const board = boardIn(exec(before, `${signFirst}; timeout 15 node ${name}.ts`).world);
  return rest.find((key) => key in board);
}

function boardIn(world: World): Readonly<Record<string, string>> {
  const board = objectAt(world, { plural: "configmaps", namespace: "default", name: "board" }) as
    | { readonly data?: Readonly<Record<string, string>> }
    | undefined;
  return board?.data ?? {};
}

/** With server-side apply, a manager that omits a key it applied earlier removes that key. */
function usesServerSideApply(world: World): boolean {
  const board = objectAt(world, { plural: "configmaps", namespace: "default", name: "board" }) as
    | { readonly metadata: { readonly managedFields?: readonly { readonly operation?: string }[] } }
    | undefined;
  return board?.metadata.managedFields?.some(({ operation }) => operation === "Apply") === true;
}

/** The starter passes this check, because it loses signatures silently. */
function exitsSuccessfully(name: Writer): Evaluator {
  return atTheEnd(({ lines, drawn, forkedAt }) => {
    if (!writersOf(drawn).includes(name)) return undefined;
    const isWriterCommand = (line: unknown): boolean => String(line).endsWith(`node ${name}.ts`);
    const end = lines.find((line) => line.reason === "CommandEnded" && isWriterCommand(line.facts?.["line"]));
    const exitCode =
      end === undefined || isLate(end, forkedAt) ? phrase("still-running") : String(end.facts?.["exitCode"]);
    return exitCode === "0" ? undefined : { kind: "failed", reason: name, facts: { exitCode } };
  });
}

/** The task's 15 seconds, counted from the fork: a script starts a second after it, and up to 20 ms after the other. */
const DEADLINE_MILLIS = 16_020;

function isLate({ at, facts }: Evidence["lines"][number], forkedAt: number): boolean {
  const [, delaySeconds = "0"] = /^sleep ([\d.]+);/.exec(String(facts?.["line"])) ?? [];
  return at - forkedAt - Number(delaySeconds) * 1000 > DEADLINE_MILLIS;
}
