// Follows the GitRepository of fluxcd/source-controller 1.8. Not modeled: the archive, and progress conditions during a fetch.
import { getRequest } from "../../api-client/requests.ts";
import type { Controller } from "../../control-plane/controllers/controller.ts";
import {
  DONE,
  errorMessageOf,
  isSuccess,
  requeueAfter,
  retry,
  send,
  type Sync,
} from "../../control-plane/controllers/library/sync.ts";
import { sha256 } from "../../foundations/formats/encoding/sha256.ts";
import { utf8 } from "../../foundations/formats/encoding/utf8.ts";
import { messageIn, peel, readObject } from "../../foundations/formats/git/objects.ts";
import { GIT_HOST, hostedPathOf } from "../../foundations/formats/git/protocol.ts";
import { rfc3339 } from "../../foundations/formats/time.ts";
import { type Clone, cloneOf, filesAt } from "./artifact.ts";
import { conditionOf, GIT_REPOSITORY, type GitRepository } from "./kinds.ts";
import { delayOf, fluxController, removeCondition, report, type Run, setCondition } from "./reconciler.ts";

export const sourceController: Controller<null> = fluxController<GitRepository>({
  name: "source-controller",
  kind: GIT_REPOSITORY,
  watches: [],
  reconcile,
  *finalize() {
    return DONE;
  },
});

const SECRETS = { group: "", version: "v1", plural: "secrets" };
const UNSIMULATED_FIELDS = ["include", "verify", "sparseCheckout", "proxySecretRef"];
const SUBJECT_LENGTH_MAX = 50;

function* reconcile(run: Run<GitRepository>): Sync {
  const { spec, metadata } = run.object;
  const { namespace } = metadata;
  const gap = gapOf(run.object);
  if (gap !== undefined) return yield* fail(run, { reason: "GitOperationFailed", message: `not simulated: ${gap}` });
  if (spec.secretRef !== undefined) {
    const { name } = spec.secretRef;
    const secret = yield* send(getRequest({ resource: SECRETS, namespace, name }));
    const message = `failed to get secret '${namespace}/${name}': ${errorMessageOf(secret)}`;
    if (!isSuccess(secret)) return yield* fail(run, { reason: "AuthenticationFailed", message });
  }
  const clone = yield* cloneOf(spec.url);
  const found =
    clone === undefined ? `unable to clone: repository not found: git repository: '${spec.url}'` : resolve(clone, spec);
  if (typeof found === "string")
    return yield* fail(run, {
      reason: "GitOperationFailed",
      message: `failed to checkout and determine revision: ${found}`,
    });
  yield* store(run, found);
  yield* requeueAfter(run.key, delayOf(spec.interval));
  return DONE;
}

function gapOf({ spec }: GitRepository): string | undefined {
  if (hostedPathOf(spec.url) === undefined) return `the repository ${spec.url}; use https://${GIT_HOST}/NAME.git`;
  if (spec.ref?.semver) return "spec.ref.semver; name a branch, a tag or a commit";
  if ("provider" in spec && spec.provider !== "generic") return "spec.provider";
  const field = UNSIMULATED_FIELDS.find((name) => name in spec);
  return field && `spec.${field}`;
}

interface Checkout {
  readonly clone: Clone;
  readonly id: string;
  readonly revision: string;
}

/** Returns the commit, or the problem. A commit takes precedence over a name, a tag and a branch, in that order. */
function resolve(clone: Clone, { url, ref = {} }: GitRepository["spec"]): Checkout | string {
  const { refs, objects } = clone;
  const { commit, name, tag, branch } = ref;
  if (commit) {
    if (!objects.has(commit) || readObject(objects, commit).kind !== "commit")
      return `unable to resolve commit object for '${commit}': object not found`;
    return { clone, id: commit, revision: `${branch ? `${branch}@` : ""}sha1:${commit}` };
  }
  const short = name || tag || branch || "master";
  const full = name || `refs/${tag ? "tags" : "heads"}/${short}`;
  if (!Object.hasOwn(refs, full))
    return name
      ? `unable to resolve ref '${name}' to a specific commit`
      : `unable to clone '${url}': couldn't find remote ref "${full}"`;
  const id = peel(objects, refs[full] ?? "");
  return { clone, id, revision: `${short}@sha1:${id}` };
}

function* fail(run: Run<GitRepository>, problem: Readonly<Record<"reason" | "message", string>>): Sync {
  yield* setCondition(run, {
    type: "Reconciling",
    status: "True",
    reason: "ProgressingWithRetry",
    message: "building artifact",
  });
  yield* setCondition(run, { type: "FetchFailed", status: "True", ...problem });
  yield* setCondition(run, { type: "Ready", status: "False", ...problem });
  yield* report(run, { type: "Warning", ...problem });
  return retry(problem.message);
}

function* store(run: Run<GitRepository>, { clone, id, revision }: Checkout): Sync<void> {
  const { artifact } = run.status;
  const hasFailed = conditionOf(run.status, "FetchFailed") !== undefined;
  // A real digest is that of the archive.
  const digest = `sha256:${sha256(utf8(JSON.stringify(filesAt(clone, id, run.object.spec.ignore))))}`;
  if (artifact?.revision !== revision || artifact["digest"] !== digest) {
    const path = `gitrepository/${run.key}/${id}.tar.gz`;
    const url = `http://source-controller.flux-system.svc.cluster.local./${path}`;
    run.status = {
      ...run.status,
      artifact: { digest, lastUpdateTime: rfc3339(run.epochMillis + run.began), path, revision, url },
    };
  }
  removeCondition(run, "FetchFailed");
  for (const type of ["Ready", "ArtifactInStorage"])
    yield* setCondition(run, {
      type,
      status: "True",
      reason: "Succeeded",
      message: `stored artifact for revision '${revision}'`,
    });
  const subject = messageIn(readObject(clone.objects, id)).split("\n")[0];
  const message = `stored artifact for commit '${subject.slice(0, SUBJECT_LENGTH_MAX)}${subject.length > SUBJECT_LENGTH_MAX ? "..." : ""}'`;
  if (artifact?.["digest"] !== digest) yield* report(run, { reason: "NewArtifact", message });
  else if (hasFailed) yield* report(run, { reason: "Succeeded", message });
  // The spelling is Flux's. cspell:ignore reconcilation
  else
    yield* report(run, {
      reason: "GitOperationSucceeded",
      message: `no changes since last reconcilation: observed revision '${revision}'`,
    });
}
