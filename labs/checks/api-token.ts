// The ways in which a Pod can get a ServiceAccount token that the API server accepts.
import { type Api, objectAt, objectsIn, TOKEN_ISSUER, type World } from "@workbook/engine";
import { type Fact, phrase } from "../model/phrase.ts";
import { firstOf } from "./network/connections.ts";
import { type Condition, valuesAt } from "./goals.ts";

/** Where a Pod's spec names a Secret that its containers can read. */
const SECRET_REFERENCES = [
  "volumes.*.secret.secretName",
  "volumes.*.projected.sources.*.secret.name",
  ...["containers", "initContainers"].flatMap((list) => [
    `${list}.*.env.*.valueFrom.secretKeyRef.name`,
    `${list}.*.envFrom.*.secretRef.name`,
  ]),
];

/** The newest Pod with this label `app` gets no such token. The older ones may be left from a rollout that is stuck. */
export function noApiToken(reason: string, app: string): Condition {
  const namespace = "default";
  const inWorld = (world: World): Fact | undefined => {
    const pod = (objectsIn(world, { plural: "pods", namespace }) as readonly Api.Pod[])
      .filter(({ metadata }) => metadata.labels?.["app"] === app && metadata.deletionTimestamp === undefined)
      .reduce<Api.Pod | undefined>((newest, next) => (newest && isOlder(next, newest) ? newest : next), undefined);
    if (pod === undefined) return phrase("app-has-no-pod", { app, namespace });
    return findProjectedToken(pod) ?? findTokenSecret(world, pod, namespace);
  };
  return { reason, inWorld };
}

function isOlder(pod: Api.Pod, other: Api.Pod): boolean {
  return String(pod.metadata.creationTimestamp) < String(other.metadata.creationTimestamp);
}

/** The automatic token is projected too. The API server's audience is the default, and equals its issuer. */
function findProjectedToken({ spec }: Api.Pod): Fact | undefined {
  const volume = spec.volumes?.find(({ projected }) =>
    projected?.sources?.some(
      ({ serviceAccountToken: token }) => token !== undefined && [undefined, "", TOKEN_ISSUER].includes(token.audience),
    ),
  );
  return volume && phrase("token-in-volume", { volume: volume.name });
}

export function findTokenSecret(world: World, { spec }: Api.Pod, namespace: string): Fact | undefined {
  const names = SECRET_REFERENCES.flatMap((path) => valuesAt(spec, path)).map(String);
  return firstOf(names, (name) => {
    const [type] = valuesAt(objectAt(world, { plural: "secrets", namespace, name }), "type");
    return type === "kubernetes.io/service-account-token" ? phrase("token-in-secret", { secret: name }) : undefined;
  });
}
