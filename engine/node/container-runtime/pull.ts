// Handles the CRI call PullImage. Follows containerd 2.1 internal/cri/server/images/image_pull.go.
import { parseImageName } from "../../api/image-name.ts";
import { gapIn, gapNote } from "../../foundations/kernel/not-simulated.ts";
import type { Millis, Moment, Outcome } from "../../foundations/kernel/process.ts";
import { get, set } from "../../foundations/kernel/sorted-map.ts";
import type { CriCall, CriReply } from "./cri.ts";
import { registry } from "./registry/index.ts";
import { DEFAULT_REGISTRIES } from "./registry/registries.ts";
import type { RuntimeState } from "../state.ts";
import type { RecordedPull } from "../runtime-settings.ts";
import {
  ACCESS_DENIED,
  fullImageName,
  imageNamed,
  imageOn,
  imageView,
  placeholderFor,
  pullFailure,
  pullMillis,
  pullProblem,
  withImage,
} from "./image-store.ts";
import { hasTag } from "./image-tags.ts";

type Pull = Extract<CriCall, { readonly call: "PullImage" }>;
type PullResult = Extract<CriReply, { readonly kind: "pulled" | "error" }>;

/** How soon a registry that cannot be found is given up. Source: test/parity/data/kubelet-writes/g14. */
const FAILED_PULL_MILLIS: Millis = 10;

export function pull(state: RuntimeState, id: number, call: Pull, moment: Moment): Outcome<RuntimeState> {
  const full = fullImageName(call.image);
  const count = get(state.pulls, full) ?? 0;
  const recorded = state.settings.recordedPulls?.[call.image];
  const recording = recorded?.[Math.min(count, recorded.length - 1)];
  const counted = { ...state, pulls: set(state.pulls, full, count + 1) };
  const result = resolvePull(state, call, recording);
  const delayMillis = result.kind === "pulled" ? result.pullMillis : (recording?.millis ?? FAILED_PULL_MILLIS);
  const gap = result.kind === "error" && count === 0 ? gapIn(result.message, `image: ${call.image}`) : undefined;
  return {
    state: result.kind === "pulled" ? withImage(counted, result.image) : counted,
    effects: [
      ...(gap === undefined ? [] : [gapNote(gap)]),
      { kind: "send", to: moment.from, message: { kind: "cri-reply", id, reply: result }, delayMillis },
    ],
  };
}

/** The result comes from an injected fault, a recording, a simulated registry or the catalog, in that order. */
export function resolvePull(
  state: RuntimeState,
  { image, credentials = [] }: Pull,
  recording?: RecordedPull,
): PullResult {
  const { registries = DEFAULT_REGISTRIES, node } = state.settings;
  const message = get(state.brokenImages, fullImageName(image)) ?? recording?.problem;
  if (message !== undefined) return { kind: "error", reason: "ErrImagePull", message };
  if (node.isOffline === true) return pullFailure(image, pullProblem(image, { isOffline: true, isKnown: false }));
  const simulatedRegistry = registries.find(({ host }) => image.startsWith(`${host}/`));
  return simulatedRegistry === undefined
    ? pullFromCatalog(state, { image, credentials }, recording)
    : registry.pullFrom(state, simulatedRegistry, { image, credentials });
}

function pullFromCatalog(
  state: RuntimeState,
  { image: name, credentials }: Required<Omit<Pull, "call">>,
  recording: RecordedPull | undefined,
): PullResult {
  const repository = imageNamed(name, state.settings.aliases ?? {});
  const isKnown = repository !== undefined;
  const image =
    isKnown && hasTag(repository, parseImageName(name).tag) ? repository : placeholderFor(name, state.settings);
  if (image === undefined) return pullFailure(name, pullProblem(name, { isOffline: false, isKnown }));
  const { account, sizeBytes } = image;
  const used = credentials.find((login) => login.username === account?.username && login.password === account.password);
  if (account !== undefined && used === undefined) return pullFailure(name, ACCESS_DENIED);
  return {
    kind: "pulled",
    image: {
      ...imageView(name, image, "registry"),
      sizeBytes: recording?.sizeBytes ?? sizeBytes,
      ...(used === undefined ? {} : { pulledWith: [used] }),
    },
    pullMillis: recording?.millis ?? pullMillis(imageOn(state, name) === undefined ? sizeBytes : 0),
  };
}
