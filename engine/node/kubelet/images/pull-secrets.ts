// After kubernetes v1.36 pkg/kubelet/kubelet_pods.go getPullSecretsForPod, pkg/credentialprovider; here the secrets are read for each pull.
import { decodeBase64Text } from "../../../foundations/formats/encoding/base64.ts";
import { matches } from "../../../foundations/formats/glob.ts";
import { parseImageName } from "../../../api/image-name.ts";
import type { Pod } from "../pod-type.ts";
import type { Credentials } from "../../container-runtime/cri.ts";
import type { JobResponse, JobRequest } from "../pod-worker/job.ts";
import { podEvent } from "../pod-worker/job-events.ts";

/**
 * Returns the credentials for an image's registry from the Pod's pull secrets. Records a warning for missing secrets.
 */
export function* pullCredentials(pod: Pod, image: string): Generator<JobRequest, readonly Credentials[], JobResponse> {
  const credentials: Credentials[] = [];
  const missing: string[] = [];
  for (const { name = "" } of pod.spec.imagePullSecrets ?? []) {
    const result = yield { kind: "config", key: `secrets/${pod.metadata.namespace}/${name}` };
    const secret = (result.kind === "object" ? result.object : null) as Secret | null;
    if (secret === null) missing.push(name);
    else
      credentials.push(
        ...matchingCredentials(image, secret).map((it) => ({ ...it, secret: `${pod.metadata.namespace}/${name}` })),
      );
  }
  if (missing.length > 0) {
    const message = `Unable to retrieve some image pull secrets (${missing.join(", ")}); attempting to pull the image may not succeed.`;
    yield podEvent(pod, "Warning", "FailedToRetrieveImagePullSecret", message);
  }
  return credentials;
}

interface Secret {
  readonly type?: string;
  readonly data?: Readonly<Record<string, string>>;
}

interface DockerConfig {
  readonly auths?: Readonly<
    Record<string, { readonly username?: string; readonly password?: string; readonly auth?: string }>
  >;
}

function matchingCredentials(image: string, { type, data = {} }: Secret): readonly Credentials[] {
  const auths =
    type === "kubernetes.io/dockercfg"
      ? (parseDockerConfig(data[".dockercfg"] ?? "") as DockerConfig["auths"])
      : type === "kubernetes.io/dockerconfigjson" && parseDockerConfig(data[".dockerconfigjson"] ?? "").auths;
  return Object.entries(auths || {})
    .filter(([key]) => matchesRegistryKey(image, key))
    .map(([, { username, password, auth = "" }]) => {
      const [name, ...rest] = decodeBase64Text(auth).split(":");
      return { username: username ?? name, password: password ?? rest.join(":") };
    });
}

function parseDockerConfig(encoded: string): DockerConfig {
  try {
    return (JSON.parse(decodeBase64Text(encoded)) as DockerConfig | null) ?? {};
  } catch {
    // Like credentialprovider, skips a secret that is not valid JSON.
    return {};
  }
}

/** A key is a host, whose labels may be `*`, and perhaps the start of a path. Source: credentialprovider/keyring.go URLsMatch. */
function matchesRegistryKey(image: string, key: string): boolean {
  const { registry, repository } = parseImageName(image);
  const [, host = "", path = ""] =
    /^(?:https?:\/\/)?(?:index\.(?=docker\.io))?([^/]*)\/?(?:v[12]\/)?(.*)/.exec(key) ?? [];
  return (
    host.split(".").length === registry.split(".").length && matches(host, registry) && repository.startsWith(path)
  );
}
