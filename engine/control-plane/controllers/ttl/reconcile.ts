// After kubernetes v1.36 pkg/controller/ttl/ttl_controller.go.
import { patchRequest } from "../../../api-client/requests.ts";
import { type Controller, ownKey, watch } from "../controller.ts";
import { DONE, isSuccess, retry, send, type ControllerContext, type Sync, errorMessageOf } from "../library/sync.ts";
import { nodes } from "../library/watched.ts";

const ANNOTATION = "node.alpha.kubernetes.io/ttl";

/** How long kubelets may cache Secrets and ConfigMaps, by cluster size. Source: ttl_controller.go ttlBoundaries. */
const BOUNDARIES = [
  { nodesMax: 100, seconds: 0 },
  { nodesMax: 500, seconds: 15 },
  { nodesMax: 1000, seconds: 30 },
  { nodesMax: 2000, seconds: 60 },
] as const;
const MAX_TTL_SECONDS = 300;

/** Tells kubelets how long they may cache what they mount. */
export const ttl: Controller<null> = {
  name: "ttl",
  identity: "ttl-controller",
  workers: 5,
  memory: null,
  watches: [watch(nodes, ownKey)],
  sync: syncNode,
};

function* syncNode(name: string, { lister }: ControllerContext<null>): Sync {
  const node = lister.get(nodes, name);
  if (node === undefined) return DONE;
  const count = lister.list(nodes).length;
  const value = String(BOUNDARIES.find(({ nodesMax }) => count <= nodesMax)?.seconds ?? MAX_TTL_SECONDS);
  if (node.metadata.annotations?.[ANNOTATION] === value) return DONE;
  const body = { metadata: { annotations: { [ANNOTATION]: value } } };
  const response = yield* send(patchRequest({ resource: nodes.resource, name }, { dialect: "strategic", body }));
  return isSuccess(response) || response.code === 404 ? DONE : retry(errorMessageOf(response));
}
