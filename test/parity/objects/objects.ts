/** Compares created objects and server-side tables with those of a real cluster (recordings of Kubernetes v1.36.2). */
import { existsSync, readdirSync, readFileSync } from "node:fs";
import type { KubernetesObject } from "../../../engine/api/object.ts";
import { resourceKindAt } from "../../../engine/api/resource-kind.ts";
import { conditionsOf } from "../../../engine/control-plane/apiserver/reading/table.ts";
import { strategyOf } from "../../../engine/control-plane/apiserver/registry/index.ts";
import { parseTime } from "../../../engine/foundations/formats/time.ts";
import { parseYaml } from "../../../engine/api/yaml/yaml.ts";
import type { World } from "../../../engine/foundations/kernel/world.ts";
import { sendRequest, collectionOf, freshCluster } from "../api-world.ts";
import { type Cases, difference, type ParityCase } from "../parity-case.ts";

export const cases: Cases = (directory) => {
  const names = readdirSync(directory);
  const inputs = names
    .filter((name) => name.endsWith(".input.yaml"))
    .map((name) => name.slice(0, -".input.yaml".length));
  const world = freshCluster();
  const created = inputs.map((id) => ({ name: `created ${id}`, compare: () => compareCreated(directory, id, world) }));
  return [...created, ...bootstrapCases(directory, world), ...tableCases(directory)];
};

/** Checks that a fresh cluster has all the bootstrap objects of the recorded one. */
function bootstrapCases(directory: string, world: World): readonly ParityCase[] {
  const recorded = bootstrapObjects(directory);
  const createdAt = ({ metadata }: KubernetesObject): string => metadata.creationTimestamp ?? "";
  const [firstUsedAt = ""] = settledObjects(directory).map(createdAt).toSorted();
  const early = recorded.filter(
    (object) => createdAt(object) < firstUsedAt && !MADE_BY_CONTROLLERS.includes(object.metadata.name ?? ""),
  );
  const missing = (): readonly string[] =>
    early.map(objectPath).filter((path) => sendRequest(world, { method: "GET", path }).response.code !== 200);
  return recorded.length === 0
    ? []
    : [{ name: "what a fresh cluster has", compare: () => difference([], missing(), "missing") }];
}

const MADE_BY_CONTROLLERS = ["default", "kube-root-ca.crt"];

function objectPath(object: KubernetesObject): string {
  return `${collectionOf(object)}/${object.metadata.name}`;
}

function bootstrapObjects(directory: string): readonly KubernetesObject[] {
  const list = `${directory}/bootstrap-objects.yaml`;
  return existsSync(list) ? (objectIn(list) as unknown as { readonly items: readonly KubernetesObject[] }).items : [];
}

function compareCreated(directory: string, id: string, fresh: World): string | undefined {
  const input = objectIn(`${directory}/${id}.input.yaml`);
  let world = fresh;
  const { namespace = "default" } = input.metadata;
  if (namespace !== "default")
    world = sendRequest(
      fresh,
      creationOf({ apiVersion: "v1", kind: "Namespace", metadata: { name: namespace } }),
    ).world;
  if (id === "crontab") world = sendRequest(fresh, creationOf(objectIn(`${directory}/crd.input.yaml`))).world;
  const { response } = sendRequest(world, creationOf(input));
  if (response.code !== 201) return `refused: ${JSON.stringify(response.body)}`;
  return difference(maskServerValues(objectIn(`${directory}/${id}.created.yaml`)), maskServerValues(response.body));
}

function creationOf(body: KubernetesObject): {
  readonly method: "POST";
  readonly path: string;
  readonly body: unknown;
} {
  if (body.kind === "CronTab")
    return { method: "POST", path: "/apis/stable.example.com/v1/namespaces/default/crontabs", body };
  return { method: "POST", path: collectionOf(body), body };
}

function objectIn(file: string): KubernetesObject {
  const parsed = parseYaml(withoutWarnings(readFileSync(file, "utf8")));
  if (parsed.kind === "error") throw new Error(`${file}: ${parsed.error.message}`);
  return parsed.documents[0]?.value as KubernetesObject;
}

const UID = /[0-9a-f]{8}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{12}/g;
const TIME = /\d{4}-\d\d-\d\dT\d\d:\d\d:\d\dZ/g;

function maskServerValues(value: unknown): unknown {
  const text = JSON.stringify(value, (key, part: unknown) => {
    // `extra` has a client certificate's ID, which the test's identity lacks.
    if (key === "managedFields" || key === "extra") return undefined;
    if (key === "resourceVersion") return "<version>";
    if (key === "nodePort" || key === "healthCheckNodePort") return 30_000;
    if (key === "clusterIP" && typeof part === "string" && part.startsWith("10.")) return "<address>";
    if (key === "clusterIPs" && Array.isArray(part) && String(part[0]).startsWith("10.")) return ["<address>"];
    return part;
  });
  const plain = text
    .replaceAll(UID, "<uid>")
    .replaceAll(TIME, "<time>")
    .replaceAll(/kube-api-access-[a-z0-9]{5}/g, "kube-api-access-xxxxx");
  return JSON.parse(plain) as unknown;
}

interface TableRow {
  readonly cells: readonly unknown[];
  readonly conditions?: readonly unknown[];
  readonly object: KubernetesObject;
}

interface RecordedTable {
  readonly columnDefinitions: readonly {
    readonly name: string;
    readonly type: string;
    readonly format: string;
    readonly priority: number;
  }[];
  readonly rows: readonly TableRow[] | null;
}

function tableCases(directory: string): readonly ParityCase[] {
  const tablesDirectory = `${directory}/tables`;
  if (!existsSync(tablesDirectory)) return [];
  const objects = knownObjects(directory);
  return readdirSync(tablesDirectory)
    .filter((file) => !file.startsWith("_"))
    .map((file) => ({
      name: `table ${file.replace(".json", "")}`,
      compare: () => compareTable(`${tablesDirectory}/${file}`, objects),
    }));
}

/** All recorded objects by uid and version served. */
function knownObjects(directory: string): ReadonlyMap<string, KubernetesObject> {
  return new Map(
    [...bootstrapObjects(directory), ...settledObjects(directory)].map((object) => [
      `${object.apiVersion} ${object.metadata.uid}`,
      object,
    ]),
  );
}

function settledObjects(directory: string): readonly KubernetesObject[] {
  const files = readdirSync(directory).filter((name) => name.endsWith(".settled.json"));
  return files.map(
    (file) => JSON.parse(withoutWarnings(readFileSync(`${directory}/${file}`, "utf8"))) as KubernetesObject,
  );
}

/** Some recordings include kubectl's stderr. */
function withoutWarnings(text: string): string {
  return text.replaceAll(/^Warning: .*$/gm, "");
}

function compareTable(file: string, objects: ReadonlyMap<string, KubernetesObject>): string | undefined {
  const table = JSON.parse(readFileSync(file, "utf8")) as RecordedTable;
  const [group = "", version = "", plural = ""] = (file.split("/").at(-1) ?? "").replace(".json", "").split("_");
  const resource = resourceKindAt(group === "core" ? "" : group, version, plural);
  if (resource === undefined) return compareCustomTable(table, file);
  const strategy = strategyOf(resource);
  const shown = (columns: readonly { name: string; type: string; format: string; priority: number }[]): unknown =>
    columns.map(({ name, type, format, priority }) => ({ name, type, format, priority }));
  const columns = difference(shown(table.columnDefinitions), shown(strategy.columns), "columns");
  if (columns !== undefined) return columns;
  const apiVersion = resource.group === "" ? version : `${group}/${version}`;
  for (const row of table.rows ?? []) {
    const object = objects.get(`${apiVersion} ${row.object.metadata.uid}`);
    if (object === undefined || object.metadata.resourceVersion !== row.object.metadata.resourceVersion) continue;
    const cells = strategy.cells(object, nowOf(row));
    const problem = difference(maskAges(row.cells), maskAges(cells), `${object.metadata.name}`);
    const conditionsProblem = difference(row.conditions, conditionsOf(object).conditions, "conditions");
    if (problem !== undefined || conditionsProblem !== undefined) return problem ?? conditionsProblem;
  }
  return undefined;
}

/** The custom kind of the recordings, asked for as kubectl does. */
function compareCustomTable(table: RecordedTable, file: string): string | undefined {
  const directory = file.slice(0, file.indexOf("/tables/"));
  let world = freshCluster();
  for (const id of ["crd", "crontab"])
    world = sendRequest(world, creationOf(objectIn(`${directory}/${id}.input.yaml`))).world;
  const path = creationOf({ kind: "CronTab", metadata: {} }).path;
  const { response } = sendRequest(world, {
    method: "GET",
    path,
    headers: { accept: "application/json;as=Table;v=v1;g=meta.k8s.io" },
  });
  const got = response.body as RecordedTable;
  const names = (columns: RecordedTable["columnDefinitions"]): unknown =>
    columns.map(({ name, type }) => ({ name, type }));
  const rows = (from: RecordedTable): unknown => (from.rows ?? []).map(({ cells }) => maskAges(cells));
  return difference([names(table.columnDefinitions), rows(table)], [names(got.columnDefinitions), rows(got)]);
}

/** A time at which the recorded row may have been printed. */
function nowOf(row: TableRow): number {
  return (parseTime(row.object.metadata.creationTimestamp ?? "") ?? 0) + 60_000;
}

const AGE = /^(\d+[ydhms]){1,2}$/;

function maskAges(cells: readonly unknown[]): readonly unknown[] {
  return cells.map((cell) => (typeof cell === "string" && AGE.test(cell) ? "<age>" : cell));
}
