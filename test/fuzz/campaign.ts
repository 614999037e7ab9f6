/** Sends mutated requests to the simulated API server, and checks that a real server could have sent each response. */
import type { KubernetesObject } from "../../engine/api/object.ts";
import type { Status } from "../../engine/api/status.ts";
import type { ApiRequest, ApiResponse, FromServer } from "../../engine/api/wire.ts";
import { kubeApiServer } from "../../engine/control-plane/apiserver/kube-apiserver.ts";
import type { ServerState } from "../../engine/control-plane/apiserver/state.ts";
import { etcd } from "../../engine/control-plane/etcd/etcd.ts";
import type { Process } from "../../engine/foundations/kernel/process.ts";
import { get, size } from "../../engine/foundations/kernel/sorted-map.ts";
import { advanceUntil, post, spawn } from "../../engine/foundations/kernel/advance.ts";
import { emptyWorld, type Programs, type World } from "../../engine/foundations/kernel/world.ts";
import { createFuzzRandom } from "./random.ts";
import { manifests, refusedObjects } from "./corpus.ts";
import { nextRequest, type FuzzCorpus, type FuzzTarget, targetOf } from "./requests.ts";

export interface Finding {
  /** The request's zero-based index. Together with the seed, it reproduces the request. */
  readonly number: number;
  readonly problem: string;
  readonly request: ApiRequest;
}

export interface Campaign {
  readonly seed: number;
  /** How many answers had each code. */
  readonly codes: ReadonlyMap<number, number>;
  readonly findings: readonly Finding[];
}

/** The client keeps only its latest messages, so that a long campaign uses constant memory. */
const RECEIVED_MAX = 20;
const client: Process<readonly FromServer[], FromServer> = {
  name: "client",
  start: () => ({ state: [], effects: [] }),
  step: (received, message) => ({ state: [...received.slice(-RECEIVED_MAX), message], effects: [] }),
};

const programs: Programs = new Map<string, Process<unknown, unknown>>([
  ["etcd", etcd as Process<unknown, unknown>],
  ["kube-apiserver", kubeApiServer as Process<unknown, unknown>],
  ["client", client as Process<unknown, unknown>],
]);

const SERVER = "control-plane/kube-apiserver";
const CLIENT = "laptop/client";
const identity = { user: "kubernetes-admin", groups: ["system:masters"] };
/** In virtual time. Enough for a few round trips to etcd. */
const RESPONSE_TIMEOUT_MILLIS = 100;
/** After this many requests, the cluster is checked and reset, so that it keeps enough valid objects. */
const REQUESTS_PER_CLUSTER = 500;

const customResource: KubernetesObject = {
  apiVersion: "stable.example.com/v1",
  kind: "CronTab",
  metadata: { name: "my-cron", namespace: "default" },
  spec: { cronSpec: "* * * * */5", image: "my-image", replicas: 1 },
};
const customTarget: FuzzTarget = {
  collection: "/apis/stable.example.com/v1/namespaces/default/crontabs",
  object: customResource,
  subresources: ["status", "scale"],
};

/** A cluster with one object of every kind. */
export function preparedCluster(): { readonly world: World; readonly sources: FuzzCorpus } {
  let world = emptyWorld(1, Date.UTC(2026, 10, 20, 12));
  world = spawn(world, { address: "control-plane/etcd", program: "etcd", settings: {} }, programs);
  world = spawn(world, { address: SERVER, program: "kube-apiserver", settings: {} }, programs);
  world = spawn(world, { address: CLIENT, program: "client", settings: {} }, programs);
  world = advanceUntil(world, 100, programs);
  const account = { apiVersion: "v1", kind: "ServiceAccount", metadata: { name: "default" } };
  const targets = [targetOf(account), ...manifests().map(targetOf), customTarget];
  for (const { collection, object } of targets)
    world = sendRequest(world, { method: "POST", path: collection, body: object }, 0).world;
  const builtInTargets = targets.filter((target) => target !== customTarget);
  return { world, sources: { targets, donors: [...builtInTargets.map(({ object }) => object), ...refusedObjects()] } };
}

interface RequestResult {
  readonly world: World;
  readonly response: ApiResponse | undefined;
}

function sendRequest(world: World, request: ApiRequest, id: number): RequestResult {
  const sent = post(world, { from: CLIENT, to: SERVER, message: { kind: "request", id, request, identity } });
  const after = advanceUntil(sent, world.now + RESPONSE_TIMEOUT_MILLIS, programs);
  const received = get(after.residents, CLIENT)?.state as readonly FromServer[];
  const reply = received.findLast((message) => message.kind === "response" && message.id === id);
  const disconnected = post(after, { from: CLIENT, to: SERVER, message: { kind: "hang-up", id } });
  const isStream = reply?.kind === "response" && reply.response.body === undefined;
  return {
    world: isStream ? advanceUntil(disconnected, after.now + 1, programs) : after,
    response: reply?.kind === "response" ? reply.response : undefined,
  };
}

/** Sends `requests` mutated requests. Calls `report` with the number sent whenever it resets the cluster. */
export function runCampaign(seed: number, requests: number, report: (done: number) => void = () => {}): Campaign {
  const { world: base, sources } = preparedCluster();
  const codes = new Map<number, number>();
  const findings: Finding[] = [];
  let world = base;
  for (let number = 0; number < requests; number++) {
    const request = nextRequest(sources, createFuzzRandom(seed, `request ${number}`));
    const addFinding = (problem: string): number => findings.push({ number, problem, request });
    try {
      const result = sendRequest(world, request, number + 1);
      ({ world } = result);
      const problem = problemOf(result.response, request);
      if (problem !== undefined) addFinding(problem);
      const code = result.response?.code ?? 0;
      codes.set(code, (codes.get(code) ?? 0) + 1);
    } catch (error) {
      addFinding(`threw ${error instanceof Error ? (error.stack ?? error.message) : String(error)}`);
      world = base;
    }
    const pollution = findPrototypePollution();
    if (pollution !== undefined) addFinding(pollution);
    if ((number + 1) % REQUESTS_PER_CLUSTER !== 0 && number + 1 !== requests) continue;
    const leftover = leftoverOf(world) ?? smokeTestProblem(world);
    if (leftover !== undefined) addFinding(leftover);
    report(number + 1);
    world = base;
  }
  return { seed, codes, findings };
}

/**
 * Messages that a real server also returns with a 5xx code. The first three are recorded (upd-smp-bad-directive,
 * resourceversion-on-create, 111-api-errors-misc). The others arise because apiserver/pkg/endpoints/handlers/patch.go
 * passes on the errors for a strategic patch that does not fit the type, and for a server-side apply configuration
 * without a type (data/built-in/patch-directives.txt shows many).
 */
const recordedFailures: readonly RegExp[] = [
  /^resourceVersion should not be set on objects to be created$/,
  /^unknown patch type: /,
  /^Timeout: Too large resource version: /,
  /^resourceVersion: Invalid value: .*: strconv\.ParseUint: parsing /,
  /^list element types are not identical: /,
  /does not contain declared merge key: /,
  /^expected a (?:\[\]|map\[string\])interface \{\}, but received a /,
  /^expected slice or array type, but got: /,
  /^merging an object in json but data type is not struct, /,
  /^value for key \d+ is not a map$/,
  /^The order in patch list:\n.*\n doesn't match \$setElementOrder list:\n/s,
  /^unable to find api field in struct /,
  /^failed to create typed patch object /,
  // The merged object does not decode as its kind (recorded: "an amount that is none, applied" in
  // test/parity/requests/requests.txt).
  /^failed to convert new object \(/,
  // A patch that takes the version from a custom resource.
  /^Internal error occurred: Object '\w+' is missing in /,
  // A binding without a node, of which storage.go BindingREST passes on the errors as they are.
  /^target\.\w+: (?:Required|Unsupported) value/,
  // Two ports of one Service request the same node port: portallocator.go passes on its allocator's error.
  /^duplicate nodePort: \{/,
  // An unreachable proxy target or webhook is not a fault of the server.
  /^no (?:endpoints available|service port \S+ found) for service /,
  /^error trying to reach service: /,
  /^Internal error occurred: failed calling webhook /,
];

function problemOf(response: ApiResponse | undefined, request: ApiRequest): string | undefined {
  if (response === undefined) return "no answer";
  const { code, body } = response;
  if (code >= 200 && code < 400) return undefined;
  const { kind, status, message = "" } = (body ?? {}) as Partial<Status>;
  if (code >= 500 && recordedFailures.some((pattern) => pattern.test(message))) return undefined;
  if (code < 200 || code >= 500) return `code ${code}: ${JSON.stringify(body).slice(0, 300)}`;
  // Paths that no handler knows get plain text, as of any HTTP server in Go.
  if (typeof body === "string" || request.method === "HEAD") return undefined;
  return kind === "Status" && status === "Failure"
    ? undefined
    : `code ${code} without a Status: ${JSON.stringify(body).slice(0, 200)}`;
}

const prototypeKeyCounts = new Map(
  [Object.prototype, Array.prototype, Function.prototype, String.prototype].map((prototype) => [
    prototype,
    Reflect.ownKeys(prototype).length,
  ]),
);

function findPrototypePollution(): string | undefined {
  for (const [prototype, length] of prototypeKeyCounts)
    if (Reflect.ownKeys(prototype).length !== length) return "a prototype was changed";
  return undefined;
}

/** Reports state that the server has leaked from finished requests. */
function leftoverOf(world: World): string | undefined {
  const state = get(world.residents, SERVER)?.state as ServerState;
  for (const key of ["pending", "groups", "relays", "streams", "hookCalls", "proxyCalls"] as const) {
    const left = size<number | string, unknown>(state[key]);
    if (left > 0) return `${left} ${key} are left`;
  }
  return state.held.length > 0 ? `${state.held.length} requests are held` : undefined;
}

/** Checks that the server still handles ordinary requests. */
function smokeTestProblem(world: World): string | undefined {
  const pods = "/api/v1/namespaces/default/pods";
  const pod = {
    apiVersion: "v1",
    kind: "Pod",
    metadata: { name: "after-all" },
    spec: { containers: [{ name: "c", image: "nginx" }] },
  };
  let next = world;
  for (const [request, code] of [
    [
      {
        method: "POST",
        path: "/api/v1/namespaces",
        body: { apiVersion: "v1", kind: "Namespace", metadata: { name: "after-all" } },
      },
      201,
    ],
    [
      {
        method: "POST",
        path: "/api/v1/namespaces/after-all/configmaps",
        body: { apiVersion: "v1", kind: "ConfigMap", metadata: { name: "a" } },
      },
      201,
    ],
    [{ method: "GET", path: pods }, 200],
    [{ method: "POST", path: pods, query: { dryRun: "All" }, body: pod }, 201],
    [{ method: "DELETE", path: "/api/v1/namespaces/after-all/configmaps/a" }, 200],
  ] as const) {
    const result = sendRequest(next, request, 1_000_000_000 + next.sent);
    next = result.world;
    if (result.response?.code !== code && !(result.response?.code === 403 && request.path === pods)) {
      return `afterwards ${request.method} ${request.path} gave ${String(result.response?.code)}`;
    }
  }
  return undefined;
}
