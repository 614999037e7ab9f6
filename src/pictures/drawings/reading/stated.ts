// A picture never covers what the learner can read in the editor beside it.
import { parseYaml, type World } from "@workbook/engine";
import { homeFilesOf } from "../../../runtime/console/files.ts";
import { wordPattern } from "./sight.ts";

interface Manifest {
  readonly kind?: unknown;
  readonly metadata?: { readonly name?: unknown } | null;
}

interface Subject {
  readonly kind: string | undefined;
  /** Without one, any object of the kind counts. */
  readonly name?: string;
}

/** Whether one of the learner's files has a manifest of this object, with all of these values. */
export function isStated(world: World, { kind, name }: Subject, values: readonly string[] = []): boolean {
  return listManifests(world)
    .filter((manifest) => manifest.kind === kind && (name === undefined || manifest.metadata?.name === name))
    .some((manifest) => values.every((value) => wordPattern(value).test(JSON.stringify(manifest))));
}

const manifestsByFiles = new WeakMap<object, readonly Manifest[]>();

function listManifests(world: World): readonly Manifest[] {
  if (world.files === null) return [];
  const manifests = manifestsByFiles.get(world.files) ?? Object.entries(homeFilesOf(world)).flatMap(parseFile);
  manifestsByFiles.set(world.files, manifests);
  return manifests;
}

function parseFile([path, text]: readonly [string, string]): readonly Manifest[] {
  const parsed = /\.ya?ml$/.test(path) ? parseYaml(text) : undefined;
  return parsed?.kind === "documents" ? parsed.documents.map(({ value }) => value ?? {}) : [];
}
