// Finds the references that name no supplied object, but nearly do. An absent object is assumed to exist, so a typing
// error would pass. This reads every object, and so accepts those that have not been validated.
import { editDistance } from "@workbook/engine";
import { idOf, type Manifest, noteOn } from "./manifest.ts";
import { objectsNamedBy } from "./references.ts";
import type { DrillNote } from "./report.ts";
import { isOwned, type Surroundings } from "./surroundings.ts";
import { sentence } from "./text/catalog.ts";

export function nearMissesIn(manifests: readonly Manifest[], { byId }: Surroundings): readonly DrillNote[] {
  const references = manifests
    .filter((manifest) => !isOwned(manifest))
    .flatMap((manifest) => [...new Set(objectsNamedBy(manifest))].map((id) => ({ manifest, id })));
  const used = new Set(references.map(({ id }) => id));
  const supplied = manifests.map(({ object }) => ({ ...partsOf(idOf(object)), isUsed: used.has(idOf(object)) }));
  const meantBy = new Map([...used].filter((id) => !byId.has(id)).map((id) => [id, nearestTo(partsOf(id), supplied)]));
  return references.flatMap(({ manifest, id }) => {
    const meant = meantBy.get(id);
    return meant === undefined ? [] : noteOn(manifest, sentence("nearMiss", { named: id, supplied: meant }));
  });
}

interface Parts {
  readonly id: string;
  readonly namespace: string;
  readonly kind: string;
  readonly name: string;
}

interface Supplied extends Parts {
  /** Whether some reference names it. */
  readonly isUsed: boolean;
}

function partsOf(id: string): Parts {
  const [name = "", kind = "", namespace = "default"] = id.split("/").toReversed();
  return { id, namespace, kind, name };
}

/** Kinds that are mistaken for each other. */
const SIMILAR_KINDS = [
  ["configmap", "secret"],
  ["deployment", "statefulset"],
];

/** Another namespace or kind is often intended, so it counts only if nothing uses that object. */
function nearestTo(named: Parts, supplied: readonly Supplied[]): string | undefined {
  const similarKinds = SIMILAR_KINDS.find((kinds) => kinds.includes(named.kind)) ?? [];
  const isMisplaced = ({ namespace, kind, name, isUsed }: Supplied): boolean =>
    !isUsed &&
    name === named.name &&
    (namespace === named.namespace ? similarKinds.includes(kind) : kind === named.kind);
  const misspelled = supplied
    .filter(({ namespace, kind }) => namespace === named.namespace && kind === named.kind)
    .filter((other) => isMisspelling(named.name, other))
    .toSorted((one, other) => editDistance(named.name, one.name) - editDistance(named.name, other.name));
  return (misspelled[0] ?? supplied.find(isMisplaced))?.id;
}

/** A name of this length may have two wrong characters, and a shorter name one. Two swapped characters count as one. */
const LONG_NAME_LENGTH = 8;

function isMisspelling(typed: string, { name, isUsed }: Supplied): boolean {
  if (Math.abs(typed.length - name.length) > 2) return false;
  // `shard-1` and `shard-2`, or `zone-a` and `zone-b`, are siblings, if each has its user.
  const stemOf = (text: string): string => text.replaceAll(/\d+|(?<=[-.])[a-z](?![a-z])/g, "#");
  if (isUsed && stemOf(typed) === stemOf(name)) return false;
  const lettersOf = (text: string): string => text.split("").toSorted().join("");
  const distance = editDistance(typed.toLowerCase(), name);
  const mayHaveTwo = lettersOf(typed) === lettersOf(name) || (!isUsed && name.length >= LONG_NAME_LENGTH);
  return distance <= (mayHaveTwo ? 2 : 1);
}
