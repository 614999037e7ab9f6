// Takes the steps of cases.ts in a world of etcd, the API server and a stand-in for its container.
import type { KubernetesObject } from "../../../engine/api/object.ts";
import { apiRequestOf } from "../../../engine/api/plain-http.ts";
import type { ServerFiles, ToServerContainer } from "../../../engine/api/server-files.ts";
import { valueOf } from "../../../engine/clients/etcdctl/values.ts";
import type { FromEtcd } from "../../../engine/control-plane/etcd/messages.ts";
import { encodeBase64 } from "../../../engine/foundations/formats/encoding/base64.ts";
import { advanceUntil, post, spawn } from "../../../engine/foundations/kernel/advance.ts";
import type { Process } from "../../../engine/foundations/kernel/process.ts";
import { get } from "../../../engine/foundations/kernel/sorted-map.ts";
import type { Programs, World } from "../../../engine/foundations/kernel/world.ts";
import { parseFlags } from "../../../engine/node/component-startup/component-flags.ts";
import { openServerFiles } from "../../../engine/node/component-startup/server-files/open.ts";
import { type Disk, withFile } from "../../../engine/node/os/files/file-system.ts";
import type { TaskContext } from "../../../engine/node/os/processes/task.ts";
import { freshCluster, programs as apiPrograms, receivedMessages } from "../api-world.ts";
import type { Request, Start, ApiServerStep } from "./cases.ts";

/** The result of a step, as record.ts writes it. */
export interface RecordedStepResult {
  readonly code?: number;
  readonly body?: string | Body;
  /** A stored value in base64, and the object that the API returns for it. */
  readonly value?: string;
  readonly object?: KubernetesObject;
  readonly isWritten?: boolean;
  readonly audit?: readonly string[];
}

interface Body extends Pick<KubernetesObject, "kind" | "metadata"> {
  readonly message?: string;
  readonly items?: readonly unknown[];
  readonly status?: { readonly token?: string };
}

const SERVER = "control-plane/kube-apiserver";
const CONTAINER = "control-plane/containerd";
const ADMIN = { user: "kubernetes-super-admin", groups: ["system:masters"] };

export function openFiles({ flags, files = {} }: Start): ServerFiles | string {
  const empty = { text: "", sizeBytes: 0, modifiedAt: 0 };
  let disk: Disk = withFile({ root: null, volumes: null, mounts: [] }, "/DIR", { ...empty, isDirectory: true });
  for (const [name, text] of Object.entries(files))
    disk = withFile(disk, `/DIR/${name}`, { ...empty, text, isDirectory: false });
  const context = { disk, workingDirectory: "/", now: 0, log: [] } as unknown as TaskContext;
  const opened = openServerFiles(parseFlags(flags.map((flag) => flag.replace("DIR", "/DIR"))), context);
  return typeof opened === "string" ? opened.replaceAll("/DIR", "DIR") : opened;
}

/** Collects the audit log, and restarts the server on request. */
const container: Process<string, ToServerContainer | { readonly kind: "restart"; readonly files: ServerFiles }> = {
  name: "container",
  start: () => ({ state: "", effects: [] }),
  step: (log, message) => {
    if (message.kind !== "restart")
      return { state: message.action === "audit" ? log + message.text : log, effects: [] };
    const service = { kind: "service", name: "kube-apiserver", settings: { files: message.files } } as const;
    return { state: log, effects: (["stopped", "running"] as const).map((to) => ({ ...service, to })) };
  },
};

const programs: Programs = new Map([...apiPrograms, ["container", container as Process<unknown, unknown>]]);

interface Session {
  world: World;
  token: string;
}

export function replay(steps: readonly ApiServerStep[]): RecordedStepResult[] {
  const world = spawn(freshCluster(), { address: CONTAINER, program: "container", settings: {} }, programs);
  const session: Session = { world, token: "" };
  const log = (): string => get(session.world.residents, CONTAINER)?.state as string;
  return steps.map((step) => {
    const before = log().length;
    const result = take(session, step);
    return { ...result, audit: log().slice(before).split("\n").slice(0, -1) };
  });
}

function take(session: Session, step: ApiServerStep): RecordedStepResult {
  if ("request" in step) return request(session, step.request);
  if ("replace" in step) {
    const old = request(session, { method: "GET", url: step.replace }).body as Body;
    const replaced = request(session, { method: "PUT", url: step.replace, body: old }).body as Body;
    return { isWritten: replaced.metadata.resourceVersion !== old.metadata.resourceVersion };
  }
  if ("stored" in step) {
    const [response] = send(session, "control-plane/etcd", { kind: "range", id: 1, key: step.stored });
    const [entry] = (response as Extract<FromEtcd, { kind: "ranged" }>).entries;
    return { value: encodeBase64(valueOf(entry ?? { key: "", value: "" })) };
  }
  if ("start" in step) send(session, CONTAINER, { kind: "restart", files: openFiles(step.start) });
  else {
    const files = openFiles({
      flags: ["--encryption-provider-config=DIR/enc.yaml"],
      files: { "enc.yaml": step.reload },
    });
    if (typeof files !== "string")
      send(session, SERVER, { kind: "encryption-reloaded", rules: files.encryption?.rules });
  }
  return {};
}

function request(session: Session, { method, url, body, headers, as }: Request): RecordedStepResult {
  const token = as === "token" ? session.token : "wrong";
  const credentials = as?.endsWith("token") === true ? { authorization: `Bearer ${token}` } : {};
  const all = { "user-agent": "recorder", "content-type": "application/json", ...credentials, ...headers };
  const sent = apiRequestOf({ method, path: url.replace("command=ls&command=", "command=ls%00"), headers: all });
  const id = receivedMessages(session.world).length;
  const identity = as === undefined ? { identity: ADMIN } : {};
  const [first] = send(session, SERVER, { kind: "request", id, request: { ...sent, body }, ...identity });
  const { response } = first as { readonly response: RecordedStepResult };
  session.token = (response.body as Body | undefined)?.status?.token ?? session.token;
  return response;
}

/** Returns what the client receives in the next two seconds. */
function send(session: Session, to: string, message: object): readonly unknown[] {
  const { world } = session;
  session.world = advanceUntil(post(world, { from: "laptop/client", to, message }), world.now + 2000, programs);
  return receivedMessages(session.world).slice(receivedMessages(world).length);
}
