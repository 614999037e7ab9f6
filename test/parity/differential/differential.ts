/**
 * Sends the same mutated objects to a real API server and to ours, and prints the differences, the most frequent first.
 * `node test/parity/differential/differential.ts KUBECONFIG [--updates | --others] [--requests N] [--seed N] [--kinds Pod,Service]
 * [--show N] [--only TEXT]`
 * Use an administrator's kubeconfig for a disposable cluster: the requests are dry runs, but `--updates` and `--others`
 * create objects first. Stop the controllers and the scheduler, so that they do not change these. `--only` shows the
 * buckets that contain TEXT.
 */
import { argv, stdout } from "node:process";
import { parseArgs } from "node:util";
import type { KubernetesObject } from "../../../engine/api/object.ts";
import type { ApiRequest, ApiResponse } from "../../../engine/api/wire.ts";
import { jsonLine } from "../../../src/cli/serve/json-line.ts";
import { repeatedFields } from "../../../src/cli/serve/repeated-fields.ts";
import { createFuzzRandom } from "../../fuzz/random.ts";
import { sendRequest, collectionOf, freshCluster } from "../api-world.ts";
import { type Disagreement, disagreement } from "./compare-responses.ts";
import { vocabularyOf } from "./changes.ts";
import { badObjects, goodObjects } from "./corpus.ts";
import { otherRequest } from "./others.ts";
import { updateRequest, createRequest } from "./requests.ts";
import { RealCluster } from "../real-cluster.ts";

const { values, positionals } = parseArgs({
  args: argv.slice(2),
  allowPositionals: true,
  options: {
    updates: { type: "boolean", default: false },
    others: { type: "boolean", default: false },
    requests: { type: "string", default: "2000" },
    seed: { type: "string", default: "1" },
    kinds: { type: "string", default: "" },
    show: { type: "string", default: "40" },
    only: { type: "string", default: "" },
  },
});

const CONCURRENCY = 16;
const cluster = new RealCluster(positionals[0] ?? "");
const kinds = values.kinds.split(",").filter((kind) => kind !== "");
/** Kinds that intercept the requests for other objects. */
const intercepting: ReadonlySet<string> = new Set(["ValidatingWebhookConfiguration", "MutatingWebhookConfiguration"]);
/** Kinds that could reject other objects in their namespace. */
const limiting: ReadonlySet<string> = new Set(["LimitRange", "ResourceQuota"]);

const vocabulary = vocabularyOf([...goodObjects(), ...badObjects()]);
let world = freshCluster();
let objects: readonly KubernetesObject[] = goodObjects().filter(
  ({ kind = "" }) => kinds.length === 0 || kinds.includes(kind),
);
if (values.updates || values.others) objects = await createOnBothServers(objects);

interface Finding extends Disagreement {
  readonly request: ApiRequest;
}

/** Cleans up, so that these objects do not affect later runs. */
async function deleteCreatedObjects(): Promise<void> {
  const body = { gracePeriodSeconds: 0, propagationPolicy: "Background" };
  for (const object of values.updates || values.others ? objects : [])
    await cluster.ask({ method: "DELETE", path: `${collectionOf(object)}/${object.metadata.name ?? ""}`, body });
}

const buckets = new Map<string, Finding[]>();
const total = Number(values.requests);
for (let number = 0; number < total; number += CONCURRENCY) {
  const requests = Array.from({ length: Math.min(CONCURRENCY, total - number) }, (_, index) =>
    requestOf(number + index),
  );
  const answers = requests.map((request) => cluster.ask(request));
  for (const [index, request] of requests.entries()) {
    const ours = simulatedResponse(request);
    const found = disagreement(await (answers[index] as ReturnType<typeof cluster.ask>), ours);
    if (found !== undefined) buckets.set(found.bucket, [...(buckets.get(found.bucket) ?? []), { ...found, request }]);
  }
}
report();
await deleteCreatedObjects();

/** Turns an exception into a response with code 599, so that it is reported like any other difference. */
function simulatedResponse(request: ApiRequest): ApiResponse {
  try {
    const { body, ...rest } = sendRequest(world, asServed(request)).response;
    return { ...rest, body: JSON.parse(String(jsonLine(body))) as unknown };
  } catch (error) {
    const message = error instanceof Error ? (error.stack ?? "") : "";
    return { code: 599, body: { message: message.split("\n").slice(0, 3).join(" ") } };
  }
}

/** Parses a text body as `workbook serve` does. */
function asServed(request: ApiRequest): ApiRequest {
  const { text, ...rest } = request;
  if (text === undefined) return request;
  try {
    const body = JSON.parse(text) as unknown;
    const repeated = repeatedFields(text, body);
    return repeated.length === 0 ? { ...rest, body } : { ...rest, body, repeated };
  } catch {
    return request;
  }
}

function requestOf(number: number): ApiRequest {
  const random = createFuzzRandom(Number(values.seed), `request ${number}`);
  const object = random.pick(objects);
  const make = values.others ? otherRequest : values.updates ? updateRequest : createRequest;
  return make(object, vocabulary, random);
}

/** Creates the objects under fresh names, and returns those that both servers accepted. */
async function createOnBothServers(wanted: readonly KubernetesObject[]): Promise<readonly KubernetesObject[]> {
  const stamp = Date.now().toString(36);
  const both: KubernetesObject[] = [];
  for (const [index, object] of wanted.entries()) {
    if (intercepting.has(object.kind ?? "") && kinds.length === 0) continue;
    const location = limiting.has(object.kind ?? "") ? { namespace: "kube-public" } : {};
    const named = { ...object, metadata: { ...object.metadata, ...location, name: `d${stamp}-${index}` } };
    const request: ApiRequest = {
      method: "POST",
      path: collectionOf(named),
      // Managers of the same second come in the order of their names.
      query: { fieldManager: "creator" },
      body: named,
    };
    if ((await cluster.ask(request)).code !== 201) continue;
    const result = sendRequest(world, request);
    if (result.response.code !== 201) continue;
    world = result.world;
    both.push(named);
  }
  return both;
}

function report(): void {
  const sorted = [...buckets].toSorted(([, one], [, other]) => other.length - one.length);
  const count = sorted.reduce((sum, [, cases]) => sum + cases.length, 0);
  for (const [bucket, cases] of sorted.filter(([name]) => name.includes(values.only)).slice(0, Number(values.show))) {
    const shown = values.only === "" ? cases.slice(0, 1) : cases.slice(0, 10);
    stdout.write(`\n${String(cases.length).padStart(4)}  ${bucket.replaceAll("\n", "\\n")}\n`);
    for (const { request, real: expected, ours } of shown)
      stdout.write(
        `  ${request.method} ${request.path} ${JSON.stringify([request.query, request.headers])} ${(request.text ?? JSON.stringify(request.body) ?? "").slice(0, 700)}\n  real ${expected}\n  ours ${ours}\n`,
      );
  }
  stdout.write(
    `\n${count} of ${total} differ (${((count * 100) / total).toFixed(1)} %), in ${sorted.length} buckets\n`,
  );
}
