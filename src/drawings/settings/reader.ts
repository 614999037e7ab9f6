// Where a container's variables, or the page that it serves, come from.
import { type Api, decodeBase64Text, objectAt, type World } from "@workbook/engine";
import type { PictureOptions } from "@workbook/labs";
import type { PictureRun, Reader } from "../contract.ts";
import { listObjects } from "../reading/lookup.ts";
import { untilChanged } from "../reading/sampling.ts";
import { tryLines } from "../sketch/commands.ts";
import type { Link, Part, Sketch } from "../sketch/model.ts";
import { podsOf } from "../sketch/pods.ts";
import { goodOf, type Reading, say, sketchReader, spread, toneOf } from "../sketch/reading.ts";
import { readPage } from "./page.ts";

type Options = PictureOptions["settings"];
type Entries = Readonly<Record<string, string>>;

export const settingsReader: Reader<"settings", Sketch> = sketchReader((run, options) =>
  untilChanged(run, options, () =>
    options.page ? readPage(run, options.app, options.page) : readVariables(run, options),
  ),
);

const MANIFEST = "manifest";
const HIDDEN = "••••••";

function entriesOf(world: World, source: string): Entries | undefined {
  const [kind, name = ""] = source.split("/");
  const object = objectAt(world, { plural: `${kind}s`, namespace: "default", name }) as Api.ConfigMap | undefined;
  return object && (object.data ?? {});
}

/** `configmap/NAME`, `secret/NAME`, or the manifest itself. */
function sourceOf(world: World, { env = [], envFrom = [] }: Partial<Api.Container>, name: string): string | undefined {
  const idOf = (configMap?: { readonly name?: string }, secret?: { readonly name?: string }): string =>
    configMap === undefined ? `secret/${secret?.name}` : `configmap/${configMap.name}`;
  const own = env.findLast((variable) => variable.name === name);
  if (own === undefined)
    return envFrom
      .map((one) => idOf(one.configMapRef, one.secretRef))
      .findLast((id) => entriesOf(world, id)?.[name] !== undefined);
  const { configMapKeyRef, secretKeyRef } = own.valueFrom ?? {};
  return (configMapKeyRef ?? secretKeyRef) === undefined ? MANIFEST : idOf(configMapKeyRef, secretKeyRef);
}

function readVariables({ world }: PictureRun, { app, manifest = "", variables = [] }: Options): Reading {
  const [pod] = podsOf(world, app);
  const secrets = variables.flatMap(({ name, from }) =>
    from.startsWith("secret/") ? (entriesOf(world, from)?.[name] ?? []) : [],
  );
  const leaks = (text: string): boolean =>
    secrets.some((value) => text.includes(value) || text.includes(decodeBase64Text(value) || value));
  const found = variables.map((variable) => ({
    ...variable,
    source: sourceOf(world, pod?.spec.containers[0] ?? {}, variable.name),
  }));
  const leaking = listObjects(world, "configmaps", "default").filter((one) => leaks(JSON.stringify(one)));
  const [first = MANIFEST, ...others] = new Set([
    ...found.flatMap(({ from, source = from }) => (source === MANIFEST ? [from] : [from, source])),
    ...leaking.map(({ metadata }) => `configmap/${metadata.name}`),
  ]);
  const ids = [...new Set([first, MANIFEST, ...others])];
  const rows = Math.max(ids.length, found.length);
  const sources = ids.map((id, index): Part => {
    const at = [0, spread(index, ids.length, rows)] as const;
    if (id !== MANIFEST) return { id, at, ...sourcePart(id, entriesOf(world, id), leaks) };
    const isLeaking = leaks(tryLines(world, `cat ${manifest}`).stdout);
    const state = isLeaking ? ({ note: say("hasSecret"), tone: "bad" } as const) : { note: say("hasNoSecret") };
    return { id, at, shape: "file", name: manifest, color: "gray", ...state };
  });
  const parts = found.map(({ name, from, source }, index): Part => {
    const { stdout, exitCode } = tryLines(world, `kubectl exec ${pod?.metadata.name} -- printenv ${name}`);
    const part = { id: name, shape: "variable", at: [1, spread(index, found.length, rows)], name } as const;
    if (exitCode !== 0) return { ...part, look: "dashed", note: say("notSet"), tone: "bad" };
    const value = from.startsWith("secret/") ? HIDDEN : stdout.trim();
    return { ...part, note: source === MANIFEST ? say("writtenIn") : value, tone: toneOf(source === from) };
  });
  const links = found.flatMap(({ name, from, source }): readonly Link[] => {
    if (source === from) return [{ from, to: name }];
    if (source === undefined) return [{ from, to: name, kind: "broken", tone: "bad" }];
    return [
      { from, to: name, kind: "absent" },
      { from: source, to: name, tone: "bad" },
    ];
  });
  const frames = [{ shape: "pod", title: `Pod ${app}`, columns: [1, 1], isAbsent: pod === undefined }] as const;
  return {
    diagram: { columns: [1.5, 1], rows, parts: [...sources, ...parts], links, frames },
    measures: [goodOf("variables", parts)],
  };
}

function sourcePart(
  id: string,
  entries: Entries | undefined,
  leaks: (text: string) => boolean,
): Omit<Part, "id" | "at"> {
  const [kind, name] = id.split("/");
  const isSecret = kind === "secret";
  const part = isSecret
    ? ({ shape: "lock", name: `Secret ${name}`, color: "violet" } as const)
    : ({ shape: "settings", name: `ConfigMap ${name}`, color: "teal" } as const);
  if (entries === undefined) return { ...part, look: "dashed", note: say("missing"), tone: "bad" };
  if (!isSecret && leaks(JSON.stringify(entries))) return { ...part, note: say("hasSecret"), tone: "bad" };
  return { ...part, note: Object.keys(entries).join(", ") };
}
