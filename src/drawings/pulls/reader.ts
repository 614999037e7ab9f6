// The way of a registry's credentials: from a Secret, through the ServiceAccount, to each Pod that must pull.
import { type Api, decodeBase64Text, type World } from "@workbook/engine";
import type { PictureOptions } from "@workbook/labs";
import type { PictureRun, Reader } from "../contract.ts";
import { findObject, listObjects } from "../reading/lookup.ts";
import { untilChanged } from "../reading/sampling.ts";
import { tryLines, whileSame } from "../sketch/commands.ts";
import { shortImage } from "../sketch/images.ts";
import type { Link, Part, Sketch } from "../sketch/model.ts";
import { isReady, podsOf, podState } from "../sketch/pods.ts";
import { goodOf, type Reading, say, sketchReader } from "../sketch/reading.ts";

type Options = PictureOptions["pulls"];

export const pullsReader: Reader<"pulls", Sketch> = sketchReader((run, options) =>
  untilChanged(run, options, () => read(run, options)),
);

const NEWCOMER = "picture-newcomer";

function read(run: PictureRun, options: Options): Reading {
  const { world } = run;
  const { app, namespace, image } = options;
  const secrets = listObjects(world, "secrets").filter(({ type }) => type === "kubernetes.io/dockerconfigjson");
  const account = findObject(world, "serviceaccounts", "default", namespace);
  const listed = account?.imagePullSecrets?.map(({ name }) => name) ?? [];
  const secret = secrets.find(({ metadata }) => metadata.namespace === namespace) ?? secrets[0];
  const newcomer = whileSame(options, [secrets, listed], () => newcomerIn(world, options));
  const pods = [podsOf(world, app, namespace)[0], newcomer].map((pod, row) => {
    const hasSecret = (pod?.spec.imagePullSecrets?.length ?? 0) > 0;
    const state = podState(run, pod);
    const note =
      hasSecret || isReady(pod) || run.moment === "live"
        ? state.note
        : say(listed.length > 0 ? "olderThanAccount" : "noCredentials");
    const part: Part = {
      id: `pod ${row}`,
      at: [2, row],
      name: row === 0 ? app : say("anyNewPod"),
      ...state,
      note,
      ...(isReady(pod) && { tone: "good" }),
    };
    return { part, hasSecret };
  });
  const key = secretPart(secret, options);
  const isListed = listed.includes(secret?.metadata.name);
  // The way of the credentials is the answer, so the live picture has only the parts that the learner has made.
  const showsSecret = run.moment !== "live" || secret !== undefined;
  const showsAccount = run.moment !== "live" || listed.length > 0;
  const parts: readonly Part[] = [
    ...(showsSecret ? [key] : []),
    ...(showsAccount ? [accountPart(listed, secret)] : []),
    ...pods.map(({ part }) => part),
    { id: "image", shape: "image", at: [3, 0.5], name: shortImage(image), note: say("needsLogin"), color: "teal" },
  ];
  const links: readonly Link[] = [
    {
      from: "secret",
      to: "account",
      kind: isListed ? "arrow" : "absent",
      ...(isListed && key.tone === "bad" && { kind: "broken", tone: "bad" }),
    },
    ...pods.flatMap(({ part: { id, tone }, hasSecret }): readonly Link[] => [
      hasSecret && isListed
        ? { from: "account", to: id, color: "orange" }
        : { from: "account", to: id, kind: "absent", ...(isListed && { kind: "broken", tone: "bad" }) },
      tone === "bad" && (hasSecret || !isListed)
        ? { from: id, to: "image", kind: "broken", tone }
        : { from: id, to: "image", kind: tone === "good" ? "arrow" : "absent" },
    ]),
  ];
  const frames = [
    { shape: "area", title: `Namespace ${namespace}`, columns: [0, 2] },
    { shape: "area", title: say("registry"), columns: [3, 3] },
  ] as const;
  const culprit = parts.find(({ tone }) => tone === "bad")?.id;
  const columns = [showsSecret ? 0.9 : 0, showsAccount ? 1.1 : 0, 1.2, 0.95];
  return {
    diagram: { columns, rows: 2, parts, links, frames, culprit },
    measures: [
      goodOf(
        "pulls",
        pods.map(({ part }) => part),
      ),
    ],
  };
}

function newcomerIn(world: World, { namespace, image }: Options): Api.Pod | undefined {
  const line = `kubectl run ${NEWCOMER} -n ${namespace} --image=${image} --image-pull-policy=Always`;
  return podsOf(tryLines(world, line, "sleep 8").world, NEWCOMER, namespace)[0];
}

function accountPart(listed: readonly (string | undefined)[], secret: Api.Secret | undefined): Part {
  return {
    id: "account",
    shape: "user",
    at: [1, 0.5],
    name: "ServiceAccount",
    color: "violet",
    note: listed.length > 0 ? say("listsSecret", { name: listed.join(", ") }) : say("listsNoSecret"),
    tone: secret !== undefined && !listed.includes(secret.metadata.name) ? "bad" : undefined,
  };
}

function secretPart(secret: Api.Secret | undefined, { namespace, image }: Options): Part {
  const host = image.split("/")[0] ?? "";
  const part = { id: "secret", shape: "key", at: [0, 0.5], name: "Secret", color: "orange" } as const;
  if (secret === undefined) return { ...part, look: "dashed", note: say("missing") };
  const { name = "", namespace: own = "" } = secret.metadata;
  if (own !== namespace) return { ...part, look: "dashed", note: say("inNamespace", { namespace: own }), tone: "bad" };
  const fits = decodeBase64Text(secret.data?.[".dockerconfigjson"] ?? "")?.includes(host) ?? false;
  return fits ? { ...part, note: name } : { ...part, note: say("otherRegistry"), tone: "bad" };
}
