// A node's images. After kubernetes-sigs/cri-tools cmd/crictl/image.go, and containerd cmd/ctr/commands/images.
import { isImageReference } from "../../../api/image-reference.ts";
import { parseLine } from "../../../foundations/formats/grammar.ts";
import { absolutePath } from "../../../foundations/formats/path.ts";
import { values } from "../../../foundations/kernel/sorted-map.ts";
import { fail, joinLines, notSimulated, type ToolResult, stdoutResult } from "../../../foundations/posix/tool.ts";
import { fullImageName, imageOn, imageView, withImage, withoutImages } from "../image-store.ts";
import { pause } from "../../applications/images/tools.ts";
import { resolvePull } from "../pull.ts";
import type { ImageView } from "../cri.ts";
import { fileAt } from "../../os/files/file-system.ts";
import type { AppletCall } from "../../os/processes/applet-call.ts";
import type { TaskContext } from "../../os/processes/task.ts";
import { imagesIn } from "../registry/archive.ts";
import { manifestDigest, viewOf } from "../registry/built-image.ts";
import type { RuntimeState } from "../../state.ts";
import { fatal, type CriClient, sendCriCall } from "./calls.ts";
import { truncateId, sizeOf, table } from "./table.ts";
import { FLAGS } from "./flags.ts";

const idOf = ({ built, id }: ImageView): string => built?.id ?? id.replace(/^.*@/, "");
const repositoryIn = (reference: string): string => reference.replace(/@.*|:[^:/]*$/, "");

/** containerd 2.2's default, which it pulls for its first sandbox and then pins. */
const SANDBOX_IMAGE = "registry.k8s.io/pause:3.10.1";

/** A node that has the whole catalogue lists what its containers use. */
function imagesOn(state: RuntimeState): readonly ImageView[] {
  const used = [
    ...values(state.containers).flatMap(({ config }) => imageOn(state, config.image) ?? []),
    ...(state.sandboxes === null ? [] : [imageView(SANDBOX_IMAGE, pause, "registry")]),
  ];
  const listed = values(state.images);
  const unlisted = used.filter(({ reference }) => !listed.some((image) => image.reference === reference));
  return [...listed, ...new Map(unlisted.map((image) => [image.reference, image])).values()];
}

export function findImage(name: string, state: RuntimeState): ImageView | undefined {
  const isId = /^(?:sha256:)?[\da-f]{3,}$/.test(name);
  const prefix = `sha256:${name.replace("sha256:", "")}`;
  const isNamed = (image: ImageView): boolean =>
    isId ? idOf(image).startsWith(prefix) : image.reference === fullImageName(name);
  return imageOn(state, name) ?? imagesOn(state).find(isNamed);
}

export function images(words: readonly string[], state: RuntimeState): ToolResult {
  const { refusal, operands, has } = parseLine(FLAGS.images, words.slice(1), { syntax: "getopt" });
  if (refusal !== undefined) return notSimulated("crictl", `images ${refusal.word}`);
  const [name] = operands;
  const found = imagesOn(state).filter(
    ({ reference }) => name === undefined || repositoryIn(reference) === repositoryIn(fullImageName(name)),
  );
  if (has("q")) return stdoutResult(joinLines([...new Set(found.map(idOf))]));
  const formatId = (id: string): string => (has("no-trunc") ? id.replace(/^.*@/, "") : truncateId(id));
  const rows = found.map((image) => [
    repositoryIn(image.reference),
    image.reference.includes("@") ? "<none>" : image.reference.replace(/^.*:/, ""),
    ...(has("digests") ? [image.id.includes("@") ? formatId(image.id) : "<none>"] : []),
    formatId(idOf(image)),
    sizeOf(image.sizeBytes, 3),
  ]);
  const sorted = rows.toSorted(([a = ""], [b = ""]) => Number(a > b) - Number(a < b));
  return stdoutResult(table([["IMAGE", "TAG", ...(has("digests") ? ["DIGEST"] : []), "IMAGE ID", "SIZE"], ...sorted]));
}

/** The kubelet has no record of who pulled such an image, so every Pod may use it. */
function importImage(client: CriClient, image: ImageView): void {
  const { pulledWith: _, ...view } = image;
  sendCriCall(client, { call: "ImportImage", view });
  client.state = withImage(client.state, view);
}

export function pullImage(words: readonly string[], client: CriClient): ToolResult {
  const { refusal, operands, values: flagValues } = parseLine(FLAGS.pull, words.slice(1), { syntax: "getopt" });
  const [image = ""] = operands;
  if (refusal !== undefined || operands.length !== 1 || !isImageReference(image))
    return notSimulated("crictl", `pull ${refusal?.word ?? "without exactly one valid image name"}`);
  const credentials = flagValues("creds").map((pair) => {
    const [username, ...rest] = pair.split(":");
    return { username, password: rest.join(":") };
  });
  const result = resolvePull(client.state, { call: "PullImage", image, credentials });
  if (result.kind === "error") return fatal(`pulling image: ${result.message}`);
  importImage(client, result.image);
  return stdoutResult(`Image is up to date for ${idOf(result.image)}\n`);
}

export function removeImages(words: readonly string[], client: CriClient): ToolResult {
  const { refusal, operands, has } = parseLine(FLAGS.rmi, words.slice(1), { syntax: "getopt" });
  const { state } = client;
  if (refusal !== undefined) return notSimulated("crictl", `rmi ${refusal.word}`);
  if (state.settings.node.images === "all") return notSimulated("crictl", "rmi on a node that has the whole catalogue");
  const unknown = operands.find((name) => findImage(name, state) === undefined);
  if (unknown !== undefined)
    return fail(`ERRO[0000] no such image ${unknown}\nFATA[0000] unable to remove the image(s)`);
  const used = has("q") ? values(state.containers).map(({ view }) => view.imageId) : [];
  const named = operands.map((name) => findImage(name, state)?.id);
  const removed = values(state.images).filter(({ id }) =>
    has("a") || has("q") ? !used.includes(id) : named.includes(id),
  );
  const ids = removed.map(({ id }) => id);
  sendCriCall(client, { call: "RemoveImages", ids });
  client.state = withoutImages(state, ids);
  return stdoutResult(joinLines(removed.map(({ reference }) => `Deleted: ${reference}`)));
}

/** The kubelet sees only the namespace `k8s.io`, which is the only one here. */
export function ctr(call: AppletCall, { disk }: TaskContext, client: CriClient): ToolResult {
  const grammar = "n|namespace= q|quiet all-platforms digests";
  const { refusal, operands, value, has } = parseLine(grammar, call.words.slice(1), { syntax: "getopt" });
  const [group = "", verb = "", path] = operands;
  const isImages = refusal === undefined && /^i(?:mages?)?$/.test(group) && value("n") === "k8s.io";
  if (isImages && /^(?:ls|list)$/.test(verb) && has("q") && path === undefined)
    return stdoutResult(joinLines(imagesOn(client.state).map(({ reference }) => reference)));
  if (!isImages || verb !== "import" || path === undefined)
    return notSimulated("ctr", call.words.slice(1).join(" "), {
      instead: "use crictl, or ctr -n k8s.io images import FILE, because the kubelet sees only that namespace",
    });
  const text = path === "-" ? call.stdin : fileAt(disk, absolutePath(call.workingDirectory, path))?.text;
  if (text === undefined) return fail(`ctr: open ${path}: no such file or directory`);
  const loaded = imagesIn(text);
  if (loaded.length === 0) return fail("ctr: unrecognized image format");
  const lines = loaded.flatMap(({ image, tags }) =>
    tags.map(fullImageName).map((reference) => {
      importImage(client, viewOf(image, { reference, id: image.id }));
      // The progress display of ctr 2 shows the hyphens of a name as spaces.
      const name = reference.replaceAll("-", " ").padEnd(40);
      return `${name}\tsaved\napplication/vnd.oci.image.manifest.v1+json ${manifestDigest(image)}`;
    }),
  );
  return stdoutResult(joinLines([...lines, "Importing\telapsed: 0.1 s\ttotal:   0.0 B\t(0.0 B/s)"]));
}
