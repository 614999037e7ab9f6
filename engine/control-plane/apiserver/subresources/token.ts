// After kubernetes v1.36 pkg/registry/core/serviceaccount/storage/token.go; not modelled: extended expiration.
import type { KubernetesObject, ObjectMeta } from "../../../api/object.ts";
import type { Status } from "../../../api/status.ts";
import { rfc3339 } from "../../../foundations/formats/time.ts";
import { drawUuid } from "../../../foundations/kernel/prng.ts";
import { get } from "../../../foundations/kernel/sorted-map.ts";
import { restrictedNodeOf } from "../admission/node-restriction/node-restriction.ts";
import { nodeTokenProblem } from "../admission/node-restriction/protected-fields.ts";
import { audiencesOf, type TokenClaims, ISSUER, signToken } from "../authentication/tokens.ts";
import { statusResponse, badRequest, conflict, forbidden, notFound } from "../failure.ts";
import { findObject } from "../reading/objects.ts";
import { notFoundResponse } from "../reading/read.ts";
import { type FieldError, invalid } from "../registry/validation/field-error.ts";
import { nodeOf } from "../registry-fields.ts";
import { invalidStatus } from "../registry/status-error.ts";
import { type ServerCall, collectionAt, respond, timeOf, type ServerTurn } from "../state.ts";
import { warningHeader } from "../warning-header.ts";
import { readPostBody } from "./post-body.ts";

/** Source: pkg/apis/authentication/v1/defaults.go: one hour. */
const DEFAULT_SECONDS = 3600;

/** Source: pkg/apis/authentication/validation/validation.go. */
const SECONDS_MIN = 600;
const SECONDS_MAX = 4_294_967_296;

const TOKEN_REQUEST = { group: "authentication.k8s.io", kind: "TokenRequest" } as const;

interface TokenSpec {
  readonly audiences?: readonly string[];
  readonly expirationSeconds?: number;
  readonly boundObjectRef?: {
    readonly kind?: string;
    readonly apiVersion?: string;
    readonly name?: string;
    readonly uid?: string;
  };
}

/** POST to `serviceaccounts/x/token`: a token for the account. */
export function requestToken(turn: ServerTurn, call: ServerCall): void {
  const { exchange, info } = call;
  const account = findObject(turn.state, call);
  if (account === undefined) return respond(turn, exchange, notFoundResponse(call));
  const body = readPostBody(call, {
    apiVersion: "authentication.k8s.io/v1",
    kind: "TokenRequest",
    schema: "TokenRequest",
  });
  if (body.kind === "refused") return respond(turn, exchange, statusResponse(body.status));
  const mismatch = accountMismatch(body.object.metadata, account.metadata, info.name);
  if (mismatch !== undefined) return respond(turn, exchange, statusResponse(mismatch));
  const spec = (body.object.spec ?? {}) as TokenSpec;
  const refusal = nodeRefusal(turn, call, spec);
  if (refusal !== undefined) return respond(turn, exchange, statusResponse(refusal));
  const requested = spec.expirationSeconds ?? DEFAULT_SECONDS;
  const seconds = Math.min(requested, turn.state.settings.access?.maxTokenSeconds ?? requested);
  const problem = durationProblem(requested);
  if (problem !== undefined) {
    return respond(turn, exchange, statusResponse(invalidStatus(TOKEN_REQUEST, "", [problem])));
  }
  const bound = resolveBoundObject(turn, call, spec);
  if (bound.problem !== undefined) return respond(turn, exchange, bound.problem);
  const now = Math.floor(timeOf(turn.moment) / 1000);
  const audiences =
    spec.audiences === undefined || spec.audiences.length === 0 ? audiencesOf(turn.state) : spec.audiences;
  const claims: TokenClaims = {
    aud: audiences,
    exp: now + seconds,
    iat: now,
    iss: ISSUER,
    jti: newTokenId(turn),
    "kubernetes.io": {
      namespace: info.namespace,
      serviceaccount: { name: info.name, uid: account.metadata.uid ?? "" },
      ...bound.refs,
    },
    nbf: now,
    sub: `system:serviceaccount:${info.namespace}:${info.name}`,
  };
  const { uid } = account.metadata;
  const metadata = { name: info.name, namespace: info.namespace, uid, creationTimestamp: rfc3339(now * 1000) };
  const response = {
    kind: "TokenRequest",
    apiVersion: "authentication.k8s.io/v1",
    metadata,
    spec: { audiences, expirationSeconds: seconds, boundObjectRef: spec.boundObjectRef ?? null },
    status: { token: signToken(claims), expirationTimestamp: rfc3339((now + seconds) * 1000) },
  };
  const warning = `requested expiration of ${requested} seconds shortened to ${seconds} seconds`;
  respond(turn, exchange, {
    code: 201,
    body: response,
    ...(seconds < requested ? { headers: warningHeader([warning]) } : {}),
  });
}

function nodeRefusal(turn: ServerTurn, call: ServerCall, spec: TokenSpec): Status | undefined {
  const { namespace, resource, name } = call.info;
  const node = restrictedNodeOf(turn, call);
  const problem = node && nodeTokenProblem(turn.state, spec, { node, namespace });
  return problem === undefined ? undefined : forbidden({ group: "", resource }, name, problem);
}

/** The request's name and UID, if set, must match the ServiceAccount's. */
function accountMismatch(requested: ObjectMeta, account: ObjectMeta, name: string): Status | undefined {
  const { name: requestedName = "", uid = "" } = requested;
  if (requestedName !== "" && requestedName !== name) {
    const problem = invalid("metadata.name", requestedName, "must match the service account name if specified");
    return invalidStatus(TOKEN_REQUEST, name, [problem]);
  }
  if (uid === "" || uid === account.uid) return undefined;
  const message = `the UID in the token request (${uid}) does not match the UID of the service account (${account.uid ?? ""})`;
  return conflict({ group: TOKEN_REQUEST.group, resource: TOKEN_REQUEST.kind }, name, { message });
}

function newTokenId(turn: ServerTurn): string {
  const uuid = drawUuid(turn.state.prng);
  turn.state = { ...turn.state, prng: uuid.prng };
  return uuid.value;
}

function durationProblem(seconds: number): FieldError | undefined {
  if (seconds < SECONDS_MIN)
    return invalid("spec.expirationSeconds", seconds, "may not specify a duration less than 10 minutes");
  return seconds > SECONDS_MAX
    ? invalid("spec.expirationSeconds", seconds, "may not specify a duration larger than 2^32 seconds")
    : undefined;
}

interface BoundObjectResult {
  readonly refs: Partial<Pick<TokenClaims["kubernetes.io"], "pod" | "node" | "secret">>;
  readonly problem?: ReturnType<typeof statusResponse>;
}

/** The kinds that a token can be bound to, each with its etcd prefix and resource name. */
const bindable: ReadonlyMap<string, { readonly prefix: string; readonly plural: string }> = new Map([
  ["v1 Pod", { prefix: "pods", plural: "pods" }],
  ["v1 Secret", { prefix: "secrets", plural: "secrets" }],
  ["v1 Node", { prefix: "minions", plural: "nodes" }],
]);

/** Returns the claims for `boundObjectRef`. A bound token becomes invalid when its object is deleted. */
function resolveBoundObject(turn: ServerTurn, call: ServerCall, { boundObjectRef: ref }: TokenSpec): BoundObjectResult {
  if (ref === undefined) return { refs: {} };
  const { kind = "", apiVersion = "", name = "", uid: expectedUid = "" } = ref;
  const resource = bindable.get(`${apiVersion === "" ? "v1" : apiVersion} ${kind}`);
  const refuse = (status: Status): BoundObjectResult => ({ refs: {}, problem: statusResponse(status) });
  if (resource === undefined)
    return refuse(badRequest(`cannot bind token to object of type ${groupVersion(apiVersion)}, Kind=${kind}`));
  if (name === "") return refuse(badRequest("Name parameter required."));
  const key = kind === "Node" ? name : `${call.info.namespace}/${name}`;
  const object = get(collectionAt(turn.state, resource.prefix).objects, key);
  if (object === undefined) return refuse(notFound({ group: "", resource: resource.plural }, name));
  const { uid } = object.metadata;
  if (expectedUid !== "" && expectedUid !== uid) {
    const message = `the UID in the bound object reference (${expectedUid}) does not match the UID in record. The object might have been deleted and then recreated`;
    return refuse(conflict({ group: "", resource: kind }, name, { message }));
  }
  return { refs: refsTo(turn, kind, object) };
}

function refsTo(turn: ServerTurn, kind: string, object: KubernetesObject): BoundObjectResult["refs"] {
  const { name = "", uid = "" } = object.metadata;
  if (kind === "Pod") return { pod: { name, uid }, ...nodeRef(turn, nodeOf(object)) };
  return kind === "Secret" ? { secret: { name, uid } } : { node: { name, uid } };
}

function nodeRef(turn: ServerTurn, name: string): BoundObjectResult["refs"] {
  const node = get(collectionAt(turn.state, "minions").objects, name);
  return node === undefined ? {} : { node: { name, uid: node.metadata.uid } };
}

/** As Go prints it: the core group has no name. */
function groupVersion(apiVersion: string): string {
  return apiVersion.includes("/") ? apiVersion : `/${apiVersion}`;
}
