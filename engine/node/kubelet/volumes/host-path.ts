// After kubernetes v1.36 pkg/volume/hostpath/host_path.go checkTypeInternal.
import type { HostPathVolumeSource } from "../../../api/generated/stored.ts";
import type { Pod } from "../pod-type.ts";
import type { HostPathKind } from "../../container-runtime/cri.ts";
import type { JobResponse, JobRequest } from "../pod-worker/job.ts";

type Type = NonNullable<HostPathVolumeSource["type"]>;

/** The kind of file that each type requires, and its description in the error message. */
const REQUIRED_KINDS: Readonly<
  Record<Exclude<Type, "">, { readonly kind: HostPathKind; readonly description: string }>
> = {
  Directory: { kind: "directory", description: "a directory" },
  DirectoryOrCreate: { kind: "directory", description: "a directory" },
  File: { kind: "file", description: "a file" },
  FileOrCreate: { kind: "file", description: "a file" },
  Socket: { kind: "socket", description: "a socket file" },
  CharDevice: { kind: "character-device", description: "a character device" },
  BlockDevice: { kind: "block-device", description: "a block device" },
};

/**
 * Checks a hostPath volume, creating the path if its type says to. Returns an error message if it cannot be mounted.
 */
export function* hostPathProblem(
  { path, type = "" }: HostPathVolumeSource,
  { metadata }: Pod,
): Generator<JobRequest, string | undefined, JobResponse> {
  // Without a type nothing is checked, and runc creates a missing path as a directory.
  const makes =
    type === "" || type === "DirectoryOrCreate" ? "directory" : type === "FileOrCreate" ? "file" : undefined;
  const isControlPlane = metadata.namespace === "kube-system" && metadata.labels?.["tier"] === "control-plane";
  const response = yield {
    kind: "call",
    call: {
      call: "LookAtPath",
      path,
      ...(makes === undefined ? {} : { makes }),
      ...(isControlPlane && { isControlPlane }),
    },
  };
  if (type === "" || response.kind !== "reply" || response.reply.kind !== "path") return undefined;
  if (makes === "file" && response.reply.found === "nothing") return `open ${path}: no such file or directory`;
  const { kind, description } = REQUIRED_KINDS[type];
  return response.reply.found === kind ? undefined : `hostPath type check failed: ${path} is not ${description}`;
}
