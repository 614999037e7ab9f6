// Gives a real kube-proxy Services and EndpointSlices, and writes down its rules, in the form that `npm run parity -- kube-proxy DIR` reads.
//   node test/parity/kube-proxy/record-kube-proxy.ts SHAPES OUT --kubeconfig FILE --netns NAME [--only TEXT]
// SHAPES has `# NAME` before the objects of each shape, one JSON object a line; their namespace is `shapes`. In each network namespace NAME (the option
// may come again) runs a kube-proxy; the rules go to OUT/NAME, where its configuration lies beside them.
import { execFileSync } from "node:child_process";
import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { dirname } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { parseArgs } from "node:util";
import type { KubernetesObject } from "../../../engine/api/object.ts";
import { RealCluster } from "../real-cluster.ts";

const SERVICES = "/api/v1/namespaces/shapes/services";
const SLICES = "/apis/discovery.k8s.io/v1/namespaces/shapes/endpointslices";
const REST_MILLIS = 900;

const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: {
    kubeconfig: { type: "string" },
    netns: { type: "string", multiple: true, default: [] },
    only: { type: "string", default: "" },
  },
});
const [shapes, out] = positionals;
if (shapes === undefined || out === undefined || values.kubeconfig === undefined || values.netns.length === 0) {
  console.log(
    "usage: node test/parity/kube-proxy/record-kube-proxy.ts SHAPES OUT --kubeconfig FILE --netns NAME [--only TEXT]",
  );
  process.exit(2);
}
const { netns, only } = values;
const cluster = new RealCluster(values.kubeconfig);

function inNamespace(name: string, ...command: readonly string[]): string {
  return execFileSync("ip", ["netns", "exec", name, ...command], { encoding: "utf8", maxBuffer: 1e8 });
}

/** What each kube-proxy has written, by file. */
function rulesNow(): readonly (readonly [string, string])[] {
  return netns.map((name) => {
    const ruleset = inNamespace(name, "nft", "list", "ruleset");
    if (/^table ip kube-proxy /m.test(ruleset)) return [`${name}/SHAPE/ruleset.nft`, ruleset];
    return [`${name}/SHAPE/iptables-save.txt`, inNamespace(name, "iptables-save").replace(/^#.*\n/gm, "")];
  });
}

/** The rules once they have stood still for a while. */
async function waitForStableRules(): Promise<ReturnType<typeof rulesNow>> {
  let before = "";
  while (true) {
    await sleep(REST_MILLIS);
    const rules = rulesNow();
    if (JSON.stringify(rules) === before) return rules;
    before = JSON.stringify(rules);
  }
}

async function create(object: KubernetesObject & { readonly status?: unknown }): Promise<void> {
  const path = object.kind === "Service" ? SERVICES : SLICES;
  const { code, body } = await cluster.ask({ method: "POST", path, body: object });
  if (code !== 201)
    throw new Error(`${object.kind}/${object.metadata.name}: ${(body as { readonly message?: string }).message}`);
  if (object.status === undefined) return;
  const whole = { ...(body as KubernetesObject), status: object.status };
  const response = await cluster.ask({ method: "PUT", path: `${path}/${object.metadata.name}/status`, body: whole });
  if (response.code !== 200) throw new Error((response.body as { readonly message?: string }).message);
}

interface ObjectList {
  readonly items: readonly KubernetesObject[];
}

async function listStoredObjects(): Promise<readonly object[]> {
  const kinds = [
    ["v1", "Service", SERVICES],
    ["discovery.k8s.io/v1", "EndpointSlice", SLICES],
  ] as const;
  const lists = await Promise.all(
    kinds.map(async ([apiVersion, kind, path]) => {
      const { items } = await cluster.get<ObjectList>(path);
      return items.map(({ metadata: { name, namespace, labels }, ...rest }) => ({
        apiVersion,
        kind,
        metadata: { name, namespace, labels },
        ...rest,
      }));
    }),
  );
  return lists.flat();
}

async function clean(): Promise<void> {
  for (const { metadata } of (await cluster.get<ObjectList>(SERVICES)).items)
    await cluster.ask({ method: "DELETE", path: `${SERVICES}/${metadata.name}` });
  await cluster.ask({ method: "DELETE", path: SLICES });
}

await cluster.ask({
  method: "POST",
  path: "/api/v1/namespaces",
  body: { apiVersion: "v1", kind: "Namespace", metadata: { name: "shapes" } },
});
for (const text of readFileSync(shapes, "utf8").split(/^# /m).slice(1)) {
  const [name = "", ...lines] = text.trimEnd().split("\n");
  if (!name.includes(only)) continue;
  await clean();
  try {
    for (const line of lines) await create(JSON.parse(line) as KubernetesObject);
  } catch (error) {
    console.log(`${name}: ${String(error)}`);
    continue;
  }
  const rules = await waitForStableRules();
  // JSON is YAML too.
  const input = `${JSON.stringify({ apiVersion: "v1", kind: "List", items: await listStoredObjects() }, null, 1)}\n`;
  for (const [path, rulesText] of rules) {
    const file = `${out}/${path.replace("SHAPE", name)}`;
    mkdirSync(dirname(file), { recursive: true });
    writeFileSync(file, rulesText);
    writeFileSync(`${dirname(file)}/input.yaml`, input);
  }
  console.log(name);
}
await clean();
