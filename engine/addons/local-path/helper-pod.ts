// Follows rancher/local-path-provisioner provisioner.go, createHelperPod.
import type { Pod } from "../../api/generated/stored.ts";
import { createRequest, deleteRequest, getRequest } from "../../api-client/requests.ts";
import {
  isSuccess,
  objectOf,
  pause,
  send,
  type Sync,
  errorMessageOf,
} from "../../control-plane/controllers/library/sync.ts";
import type { Millis } from "../../foundations/kernel/process.ts";
import { ACCOUNT, NAMESPACE, SCRIPTS } from "./manifests.ts";

/** The directory on a node that backs a volume. */
export interface VolumeDirectory {
  /** The volume's name. */
  readonly name: string;
  readonly node: string;
  readonly path: string;
  readonly bytes: string;
}

const POLL_MILLIS: Millis = 1000;
const POLLS_MAX = 120;

/** Runs the setup or teardown script in a temporary Pod on the volume's node. Returns an error message on failure. */
export function* runHelperPod(action: "create" | "delete", directory: VolumeDirectory): Sync<string | undefined> {
  const pods = { resource: { group: "", version: "v1", plural: "pods" }, namespace: NAMESPACE };
  const target = { ...pods, name: `helper-pod-${action}-${directory.name}` };
  const created = yield* send(createRequest(pods, helperPod(target.name, action, directory)));
  if (!isSuccess(created) && created.code !== 409) return errorMessageOf(created);
  const problem = yield* waitForSuccess(target);
  yield* send(deleteRequest(target));
  return problem === undefined ? undefined : `failed to ${action} volume ${directory.name}: ${problem}`;
}

function* waitForSuccess(target: Parameters<typeof getRequest>[0]): Sync<string | undefined> {
  for (let poll = 0; poll < POLLS_MAX; poll++) {
    const response = yield* send(getRequest(target));
    if (!isSuccess(response)) return errorMessageOf(response);
    if (objectOf<Pod>(response).status.phase === "Succeeded") return undefined;
    yield* pause(POLL_MILLIS);
  }
  return `create process timeout after ${POLLS_MAX} seconds`;
}

function helperPod(name: string, action: "create" | "delete", { node, path, bytes }: VolumeDirectory): object {
  const parent = path.slice(0, path.lastIndexOf("/"));
  const environment = { VOL_DIR: path, VOL_MODE: "Filesystem", VOL_SIZE_BYTES: bytes };
  return {
    apiVersion: "v1",
    kind: "Pod",
    metadata: { name, namespace: NAMESPACE },
    spec: {
      nodeName: node,
      serviceAccountName: ACCOUNT,
      restartPolicy: "Never",
      tolerations: [{ operator: "Exists" }],
      containers: [
        {
          name: "helper-pod",
          image: "busybox",
          imagePullPolicy: "IfNotPresent",
          command: ["/bin/sh", action === "create" ? "/script/setup" : "/script/teardown"],
          env: Object.entries(environment).map(([key, value]) => ({ name: key, value })),
          volumeMounts: [
            { name: "script", mountPath: "/script" },
            { name: "data", mountPath: parent },
          ],
        },
      ],
      volumes: [
        { name: "data", hostPath: { path: parent, type: "DirectoryOrCreate" } },
        { name: "script", configMap: { name: SCRIPTS } },
      ],
    },
  };
}
