// `flux tree` and `flux export`.
import { KUSTOMIZATION, millisOf } from "../../addons/flux/kinds.ts";
import { objectOfEntry, subjectOf } from "../../addons/flux/objects.ts";
import { printDuration } from "../../foundations/formats/time.ts";
import { type CommandSteps, print } from "../kubectl/session.ts";
import { commandError } from "../library/failure.ts";
import { toYaml } from "../library/yaml-text.ts";
import { type Flux, type FluxKind, isOn, kustomizationKind, readAll, readNamed } from "./context.ts";

export function* tree(flux: Flux): CommandSteps<void> {
  const [name] = flux.line.operands;
  if (name === undefined) throw commandError("kustomization name is required");
  const root = `${KUSTOMIZATION.kind}/${flux.namespace}/${name}`;
  yield* print(`${[root, ...(yield* branches(flux, name, [root]))].join("\n")}\n\n`);
}

/** A Kustomization may apply itself, so those `above` it are left out. */
function* branches(flux: Flux, name: string, above: readonly string[]): CommandSteps<readonly string[]> {
  const { status } = yield* readNamed(flux, kustomizationKind(), name);
  const objects = (status?.inventory?.entries ?? [])
    .filter(({ id }) => !isOn(flux, "compact") || id.includes(".toolkit.fluxcd.io_"))
    .map(objectOfEntry)
    .filter((object) => !above.includes(subjectOf(object)));
  const lines: string[] = [];
  for (const object of objects) {
    const [branch, indent] = object === objects.at(-1) ? ["└── ", "    "] : ["├── ", "│   "];
    lines.push(branch + subjectOf(object));
    if (object.kind !== KUSTOMIZATION.kind) continue;
    const { namespace = "", name: inner = "" } = object.metadata;
    const below = yield* branches({ ...flux, namespace }, inner, [...above, subjectOf(object)]);
    lines.push(...below.map((line) => indent + line));
  }
  return lines;
}

export function* exportObjects(flux: Flux, kind: FluxKind): CommandSteps<void> {
  const [wanted = ""] = flux.line.operands;
  if (wanted === "" && !isOn(flux, "all")) throw commandError("name is required");
  const objects = isOn(flux, "all") ? yield* readAll(flux, kind) : [yield* readNamed(flux, kind, wanted)];
  if (objects.length === 0) throw commandError(`no objects found in ${flux.namespace} namespace`);
  for (const object of objects) {
    const { name, namespace, labels, annotations } = object.metadata;
    const metadata = { name, namespace, ...(labels && { labels }), ...(annotations && { annotations }) };
    // The real command reads the object into Go's types, which spell out durations and omit what is false.
    const fields = Object.entries(object.spec)
      .filter(([key, value]) => value !== false || key === "prune")
      .map(
        ([key, value]) =>
          [key, /^timeout$|interval$/i.test(key) ? printDuration(millisOf(value as string)) : value] as const,
      );
    const apiVersion = `${kind.group}/${kind.version}`;
    yield* print(`---\n${toYaml({ apiVersion, kind: kind.kind, metadata, spec: Object.fromEntries(fields) })}`);
  }
}
