// The objects of a manifest: whether the API server accepts each, and what it then does.
import { exec, type Executed } from "@workbook/engine";
import { patternOf, type PictureOptions } from "@workbook/labs";
import type { Reader } from "../../contract.ts";
import { outputOf, worldAfter } from "../../reading/commands.ts";
import { countOf, type Film, filmReader, type Judged, type Look } from "../../reading/film.ts";

export interface Versions extends Judged {
  readonly documents: readonly Document[];
}

export interface Document extends Judged {
  readonly kind: string;
  readonly apiVersion: string;
  /** `accepted` would pass, but has not been applied. */
  readonly state: "unserved" | "invalid" | "accepted" | "applied";
  readonly tests: readonly (Judged & { readonly label: string; readonly output: string })[];
  /** After a check: the field that explains a failed test. */
  readonly why: string;
}

const DOCUMENTS_MAX = 4;
const OUTPUT_LENGTH_MAX = 60;

export const versionsReader: Reader<"versions", Film<Versions>> = filmReader<"versions", Versions>({
  stateOf: versionsOf,
  isCostly: true,
  measures: ({ documents }) => [countOf("migrated", documents)],
});

function versionsOf({ world, isChecked }: Look, { file, tests = [] }: PictureOptions["versions"]): Versions {
  const dryRun = exec(worldAfter(world), `kubectl apply -f ${file} --dry-run=server`);
  const printed = (command: string): string => outputOf(world, command).slice(0, OUTPUT_LENGTH_MAX);
  const documents = outputOf(world, `cat ${file}`)
    .split(/^---.*$/m)
    .map((text) => ({ kind: fieldOf(text, "kind"), apiVersion: fieldOf(text, "apiVersion") }))
    .filter(({ kind }) => kind !== "")
    .slice(0, DOCUMENTS_MAX)
    .map(({ kind, apiVersion }): Document => {
      const state = stateOf(kind, dryRun);
      const own = tests.filter((test) => test.kind === kind && state === "applied");
      const results = own.map(({ label, command, matches }) => {
        const output = printed(command);
        return { label, output, isGood: patternOf(matches).test(output) };
      });
      const why = isChecked ? own[results.findIndex(({ isGood }) => !isGood)]?.why : undefined;
      const isGood = state === "applied" && results.every((result) => result.isGood);
      return { kind, apiVersion, state, tests: results, why: why === undefined ? "" : printed(why), isGood };
    });
  return { documents, isGood: documents.length > 0 && documents.every(({ isGood }) => isGood) };
}

/** The learner's file need not be valid YAML. */
function fieldOf(text: string, key: string): string {
  return new RegExp(`^${key}: *["']?([\\w./-]+)`, "m").exec(text)?.[1] ?? "";
}

/** A dry run prints a line such as `service/web created` for each object that it accepts. */
function stateOf(kind: string, { stdout, stderr }: Executed): Document["state"] {
  const verb = new RegExp(`^${kind.toLowerCase()}[./]\\S+ (\\w+)`, "m").exec(stdout)?.[1];
  if (verb !== undefined) return verb === "created" ? "accepted" : "applied";
  return stderr.includes(`kind "${kind}" in version`) ? "unserved" : "invalid";
}
