// Builds the objects of a Kustomization from a directory, for the controller and for `flux diff`. Follows "Generating a
// kustomization.yaml file" in its specification.
import type { KubernetesObject } from "../../api/object.ts";
import { buildKustomization } from "../../clients/kustomize/build.ts";
import { objectsIn } from "../../clients/kustomize/files.ts";
import { FILES } from "../../clients/kustomize/kustomization.ts";
import type { FileSteps } from "../../clients/kustomize/workspace.ts";
import type { CommandAnswer, CommandAsk } from "../../clients/library/command.ts";
import { commandError, failureOf, messageOf } from "../../clients/library/failure.ts";
import { at, fields, isFields, list } from "../../clients/library/json.ts";
import { fromYaml, toYaml } from "../../clients/library/yaml-text.ts";
import { KUSTOMIZE_GROUP, type Kustomization } from "./kinds.ts";

/** The model's limit. Each run sends two requests for every object. */
const OBJECTS_MAX = 500;

const UNSIMULATED_FIELDS = ["decryption", "kubeConfig", "postBuild", "healthCheckExprs", "ignoreMissingComponents"];

export function gapOf({ spec }: Kustomization): string | undefined {
  if (spec.sourceRef.kind !== "GitRepository") return `the source ${spec.sourceRef.kind ?? ""}; use a GitRepository`;
  if (spec.dependsOn?.some(({ readyExpr }) => readyExpr !== undefined) === true) return "spec.dependsOn.readyExpr";
  if (spec.deletionPolicy === "WaitForTermination") return "spec.deletionPolicy WaitForTermination";
  const field = UNSIMULATED_FIELDS.find((name) => Boolean(at(spec, name)));
  return field && `spec.${field}`;
}

export function ownerLabels({ metadata }: Kustomization): Readonly<Record<string, string>> {
  return {
    [`${KUSTOMIZE_GROUP}/name`]: metadata.name,
    [`${KUSTOMIZE_GROUP}/namespace`]: metadata.namespace,
  };
}

/** `directory` is absolute. Throws a command error. */
export function* buildObjects(owner: Kustomization, directory: string): FileSteps<readonly KubernetesObject[]> {
  const entries = yield* namesIn(directory);
  const own = FILES.find((name) => entries.includes(name));
  const path = `${directory}/${own ?? "kustomization.yaml"}`;
  const text = own === undefined ? toYaml({ resources: yield* scan(directory, ".") }) : yield* textAt(path);
  const replaced = new Map<string, CommandAnswer>([
    [
      directory,
      { kind: "file", text: "", entries: [...entries, ...(own === undefined ? ["kustomization.yaml"] : [])] },
    ],
    [path, { kind: "file", text: withOverrides(text, owner) }],
  ]);
  const objects = objectsIn(yield* build(directory, replaced)) as unknown as readonly KubernetesObject[];
  if (objects.length > OBJECTS_MAX)
    throw commandError(`not simulated: more than ${OBJECTS_MAX} objects in a Kustomization`);
  const odd = objects.find((object) => !hasIdentity(object));
  if (odd !== undefined)
    throw commandError(`failed to decode Kubernetes apiVersion, kind and name from: ${JSON.stringify(odd)}`);
  const { labels, annotations } = owner.spec.commonMetadata ?? {};
  return objects.map(({ metadata, ...object }) => ({
    ...object,
    metadata: {
      ...metadata,
      labels: { ...metadata.labels, ...labels, ...ownerLabels(owner) },
      ...(annotations === undefined ? {} : { annotations: { ...metadata.annotations, ...annotations } }),
    },
  }));
}

function hasIdentity({ apiVersion, kind, metadata: { name, namespace = "default" } }: KubernetesObject): boolean {
  return [apiVersion, kind, name, namespace].every((field) => typeof field === "string");
}

function* build(directory: string, replaced: ReadonlyMap<string, CommandAnswer>): FileSteps<string> {
  const steps = buildKustomization({ workingDirectory: directory, home: "", isRestricted: false }, directory);
  const answerTo = function* answer(ask: CommandAsk): FileSteps<CommandAnswer> {
    // Flux does not show Kustomize's warnings.
    if (ask.kind === "print" && !ask.text.includes("not simulated")) return { kind: "done" };
    return (ask.kind === "read" ? replaced.get(ask.path) : undefined) ?? (yield ask);
  };
  try {
    let next = steps.next();
    while (next.done !== true) next = steps.next(yield* answerTo(next.value));
    return next.value;
  } catch (caught) {
    throw commandError(`kustomize build failed: ${messageOf(failureOf(caught))}`);
  }
}

/** The fields of the Kustomization that go into the top kustomization.yaml. */
function withOverrides(text: string, { spec }: Kustomization): string {
  const parsed = fromYaml(text);
  if (!isFields(parsed)) return text;
  const images = list(at(spec, "images"));
  const isReplaced = (image: unknown): boolean => images.some((other) => at(other, "name") === at(image, "name"));
  const overrides = {
    // Unlike the kustomize command, Flux keeps the order of the files.
    sortOptions: parsed["sortOptions"] ?? { order: "fifo" },
    namespace: spec.targetNamespace,
    namePrefix: at(spec, "namePrefix"),
    nameSuffix: at(spec, "nameSuffix"),
    patches: [...list(parsed["patches"]), ...list(at(spec, "patches"))],
    components: [...list(parsed["components"]), ...list(at(spec, "components"))],
    images: [...list(parsed["images"]).filter((image) => !isReplaced(image)), ...images],
  };
  const given = Object.entries(overrides).filter(([, value]) => value !== undefined && value !== "");
  return toYaml({ ...fields(parsed), ...Object.fromEntries(given) });
}

/** Lists every YAML file, except that a directory with a kustomization.yaml stands for its files. */
function* scan(root: string, relative: string): FileSteps<readonly string[]> {
  const found: string[] = [];
  for (const name of yield* namesIn(`${root}/${relative}`)) {
    const path = `${relative}/${name}`;
    const entry = yield { kind: "read", path: `${root}/${path}` };
    if (entry.kind !== "file") continue;
    if (entry.entries !== undefined)
      found.push(...(entry.entries.some((inner) => FILES.includes(inner)) ? [path] : yield* scan(root, path)));
    else if (/\.ya?ml$/.test(name)) {
      checkManifest(entry.text, `${root}/${path.slice(2)}`);
      found.push(path);
    }
  }
  return found;
}

function checkManifest(text: string, path: string): void {
  try {
    objectsIn(text);
  } catch (caught) {
    throw commandError(`failed to decode Kubernetes YAML from ${path}: ${messageOf(failureOf(caught))}`);
  }
}

function* namesIn(path: string): FileSteps<readonly string[]> {
  const entry = yield { kind: "read", path };
  return (entry.kind === "file" ? entry.entries : undefined)?.toSorted() ?? [];
}

function* textAt(path: string): FileSteps<string> {
  const entry = yield { kind: "read", path };
  return entry.kind === "file" ? entry.text : "";
}
