// Writes a patch as a Kustomize component, and builds the overlay with it to see that it has the tested effect.
import { parseYaml, printYaml } from "@workbook/engine";
import { buildKustomization, readerOf } from "../input/kustomize.ts";
import { type Fields, fieldAt, idOf, isFields, type ManifestObject, without } from "../manifest.ts";
import { formatPatch, type Patch } from "../patches/patches.ts";
import { directoryOf, joinPath } from "../input/paths.ts";
import { readKustomization } from "../input/read.ts";
import type { DrillInput } from "../report.ts";
import { differenceFrom, type Goal, isNewIn, ownerOf } from "./facts.ts";

export interface Component {
  /** By their paths in the component's directory. */
  readonly files: Readonly<Record<string, string>>;
  /** The directories, in the component's, to list under these fields of the overlay. */
  readonly entries: Readonly<Partial<Record<"components" | "transformers", string>>>;
}

/**
 * A component runs before the overlay's own patches and `replicas`. If those undo it, its patches become transformers, which run
 * last. It is undefined if neither gives the goal.
 */
export function componentFor(
  file: string,
  files: DrillInput["files"],
  patch: Patch,
  goal: Goal & { readonly replacements?: readonly Fields[] },
): Component | undefined {
  const parsed = parseYaml(files[file] ?? "");
  const overlay = parsed.kind === "error" ? undefined : parsed.documents[0]?.value;
  if (!isFields(overlay)) return undefined;
  const unprefixed = (object: ManifestObject): ManifestObject => withoutAffixes(object, overlay);
  const budgets = patch.filter((object) => isNewIn(goal, object)).map(unprefixed);
  const changes = patch.filter((object) => !isNewIn(goal, object)).map((object) => inOrder(object, goal));
  const early = changes.map((object) => entryOf(unprefixed(object), isAmbiguous(object, goal)));
  const late = changes.map((object) => entryOf(object, isAmbiguous(object, goal)));
  const forms: readonly Component[] = [
    { files: componentFiles(budgets, early, goal.replacements), entries: { components: "." } },
    {
      files: { ...componentFiles(budgets, []), ...transformerFiles(late) },
      entries: { ...(budgets.length > 0 && { components: "." }), transformers: "last" },
    },
  ];
  return forms.find((form) => {
    const added = Object.entries(form.files).map(([path, text]) => [
      joinPath(directoryOf(file), `${TRIAL}/${path}`),
      text,
    ]);
    const lists = Object.entries(form.entries).map(([field, path]) => [
      field,
      [overlay[field] ?? [], joinPath(TRIAL, path)].flat(),
    ]);
    const edited = JSON.stringify({ ...overlay, ...Object.fromEntries(lists) });
    const input = { files: { ...files, ...Object.fromEntries(added), [file]: edited } };
    const { manifests } = readKustomization(buildKustomization(file, readerOf(input)), input);
    return differenceFrom(goal, manifests).size === 0;
  });
}

const TRIAL = ".drill-component";

/** For objects that no overlay changes afterward. A new budget follows its workload into the namespace of a release. */
export function plainComponentFor(patch: Patch, goal: Goal): Component | undefined {
  const files = {
    "kustomization.yaml": "resources: [all.yaml]",
    "all.yaml": formatPatch(goal.before.map(({ object }) => object)),
  };
  const replacements = patch.flatMap((budget) => {
    const owner = isNewIn(goal, budget) ? ownerOf(budget, goal.before)?.object : undefined;
    if (owner?.metadata.namespace === undefined || isAmbiguous(owner, goal)) return [];
    const select = { kind: budget.kind, name: budget.metadata.name };
    return {
      source: { kind: owner.kind, name: owner.metadata.name, fieldPath: "metadata.namespace" },
      targets: [{ select, fieldPaths: ["metadata.namespace"], options: { create: true } }],
    };
  });
  return componentFor("kustomization.yaml", files, patch, { ...goal, replacements });
}

function withoutAffixes(object: ManifestObject, { namePrefix: prefix, nameSuffix: suffix }: Fields): ManifestObject {
  const { name = "" } = object.metadata;
  const from = typeof prefix === "string" && name.startsWith(prefix) ? prefix.length : 0;
  const to = name.length - (typeof suffix === "string" && name.endsWith(suffix) ? suffix.length : 0);
  return { ...object, metadata: { ...object.metadata, name: name.slice(from, to) } };
}

function isAmbiguous({ kind, metadata }: ManifestObject, { before }: Goal): boolean {
  return before.filter(({ object }) => object.kind === kind && object.metadata.name === metadata.name).length > 1;
}

/** Kustomize moves the containers of a patch to the front, so the patch names all of them in their order. */
function inOrder(change: ManifestObject, { after }: Goal): ManifestObject {
  const podOf = (object: unknown): unknown => fieldAt(object, "spec", "template", "spec");
  const pod = podOf(change);
  const whole = podOf(after.find(({ object }) => idOf(object) === idOf(change))?.object);
  if (!isFields(pod) || !isFields(change.spec)) return change;
  const lists = ["containers", "initContainers"].flatMap((field) => {
    const [changed, all] = [pod[field], fieldAt(whole, field)];
    if (!Array.isArray(changed) || !Array.isArray(all)) return [];
    const names = new Set([...all, ...changed].map((container) => fieldAt(container, "name")));
    return [[field, [...names].map((name) => changed.find((it) => fieldAt(it, "name") === name) ?? { name })]];
  });
  const template = { ...(change.spec["template"] as Fields), spec: { ...pod, ...Object.fromEntries(lists) } };
  return { ...change, spec: { ...change.spec, template } };
}

/** Without a namespace, the target fits wherever an overlay or Helm puts the object. */
function entryOf(change: ManifestObject, needsNamespace: boolean): Fields {
  const { name, namespace = "default" } = change.metadata;
  return {
    target: { kind: change.kind, name, ...(needsNamespace && { namespace }) },
    patch: printYaml({ ...change, metadata: without(change.metadata, ["namespace"]) }),
  };
}

function componentFiles(
  budgets: Patch,
  patches: readonly Fields[],
  replacements: readonly Fields[] = [],
): Component["files"] {
  const fields = {
    ...(budgets.length > 0 && { resources: ["budgets.yaml"] }),
    ...(patches.length > 0 && { patches }),
    ...(replacements.length > 0 && { replacements }),
  };
  return {
    "kustomization.yaml": printYaml({ apiVersion: "kustomize.config.k8s.io/v1alpha1", kind: "Component", ...fields }),
    ...(budgets.length > 0 && { "budgets.yaml": formatPatch(budgets) }),
  };
}

function transformerFiles(entries: readonly Fields[]): Component["files"] {
  const documents = entries.map((entry, index) =>
    printYaml({ apiVersion: "builtin", kind: "PatchTransformer", metadata: { name: `drill-${index + 1}` }, ...entry }),
  );
  return { "last/kustomization.yaml": "resources:\n- patches.yaml\n", "last/patches.yaml": documents.join("---\n") };
}
