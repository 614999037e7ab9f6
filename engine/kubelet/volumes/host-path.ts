// After kubernetes v1.36 pkg/volume/hostpath/host_path.go checkTypeInternal.
import type { HostPathVolumeSource, Pod } from "../../api/generated/types.ts";
import type { HostPathKind } from "../../runtime/cri.ts";
import type { Answer, Ask } from "../pod-worker/job.ts";

type Type = NonNullable<HostPathVolumeSource["type"]>;

/** What has to be at a path, and what the complaint calls it. */
const WANTED: Readonly<Record<Exclude<Type, "">, { readonly kind: HostPathKind; readonly words: string }>> = {
  Directory: { kind: "directory", words: "a directory" },
  DirectoryOrCreate: { kind: "directory", words: "a directory" },
  File: { kind: "file", words: "a file" },
  FileOrCreate: { kind: "file", words: "a file" },
  Socket: { kind: "socket", words: "a socket file" },
  CharDevice: { kind: "character-device", words: "a character device" },
  BlockDevice: { kind: "block-device", words: "a block device" },
};

/** Why a path of the node may not be mounted; undefined when it may. What is asked to be made is made. */
export function* hostPathProblem(
  { path, type = "" }: HostPathVolumeSource,
  { metadata }: Pod,
): Generator<Ask, string | undefined, Answer> {
  // Without a type nothing is checked, and runc makes a directory where nothing is.
  const makes =
    type === "" || type === "DirectoryOrCreate" ? "directory" : type === "FileOrCreate" ? "file" : undefined;
  const isControlPlane = metadata.namespace === "kube-system" && metadata.labels?.["tier"] === "control-plane";
  const answer = yield {
    kind: "call",
    call: {
      call: "LookAtPath",
      path,
      ...(makes === undefined ? {} : { makes }),
      ...(isControlPlane && { isControlPlane }),
    },
  };
  if (type === "" || answer.kind !== "reply" || answer.reply.kind !== "path") return undefined;
  if (makes === "file" && answer.reply.found === "nothing") return `open ${path}: no such file or directory`;
  const { kind, words } = WANTED[type];
  return answer.reply.found === kind ? undefined : `hostPath type check failed: ${path} is not ${words}`;
}
