// Which build of an image each Pod runs, and which one the Deployment's image name leads to.
import { type Api, imagesInRegistries } from "@workbook/engine";
import type { PictureOptions } from "@workbook/labs";
import type { PictureRun, Reader } from "../contract.ts";
import { findObject } from "../reading/lookup.ts";
import { untilChanged } from "../reading/sampling.ts";
import { firstLineOf, matches, tryLines } from "../sketch/commands.ts";
import { shortImage } from "../sketch/images.ts";
import type { Color, Link, Part, Sketch } from "../sketch/model.ts";
import { isReady, podsOf, podState } from "../sketch/pods.ts";
import { goodOf, type Reading, say, sketchReader, spread, toneOf } from "../sketch/reading.ts";

export const buildsReader: Reader<"builds", Sketch> = sketchReader((run, options) =>
  untilChanged(run, options, () => read(run, options)),
);

const COLORS: readonly Color[] = ["teal", "orange", "violet", "pink"];
const PODS_MAX = 5;

function read(run: PictureRun, { app, repository, matches: pattern }: PictureOptions["builds"]): Reading {
  const { world } = run;
  const stored = imagesInRegistries(world).filter(({ id }) => id.startsWith(`${repository}@`));
  const tagsOf = (id: string): readonly string[] =>
    stored.filter((one) => one.id === id && one.reference !== id).map(({ reference }) => shortImage(reference));
  // The order stays that of the start, in which a build that has lost its tag is the older one.
  const tagged = imagesInRegistries(run.start)
    .filter(({ id, reference }) => id !== reference)
    .map(({ id }) => id);
  const ids = [...new Set(stored.map(({ id }) => id))]
    .toSorted((a, b) => Number(tagged.includes(a)) - Number(tagged.includes(b)))
    .slice(0, COLORS.length);
  const buildOf = (pod: Api.Pod): number => ids.indexOf(pod.status.containerStatuses?.[0]?.imageID ?? "");
  const pods = podsOf(world, app)
    .slice(0, PODS_MAX)
    .toSorted((a, b) => buildOf(a) - buildOf(b));
  const rows = Math.max(pods.length, ids.length, 2);
  const podParts = pods.map((pod, index): Part => {
    const part = {
      id: `pod ${index}`,
      at: [2, spread(index, pods.length, rows)],
      name: say("onNode", { node: pod.spec.nodeName ?? "?" }),
      color: COLORS[buildOf(pod)] ?? "gray",
      ...podState(run, pod),
    } as const;
    if (!isReady(pod)) return part;
    const page = firstLineOf(tryLines(world, `kubectl exec ${pod.metadata.name} -- curl -s localhost`).stdout);
    return { ...part, note: page, tone: toneOf(matches(pattern, page)) };
  });
  const deployment = findObject(world, "deployments", app, "default");
  const image = deployment?.spec.template.spec?.containers[0]?.image ?? "";
  const digest = /@sha256:.*/.exec(image)?.[0];
  const target = stored.find(({ id, reference }) =>
    digest === undefined ? reference === image : id.endsWith(digest),
  )?.id;
  const pin =
    digest === undefined
      ? ({
          shape: "tag",
          note: say(pods[0]?.spec.containers[0]?.imagePullPolicy === "Always" ? "alwaysPulled" : "tagCanMove"),
          tone: "bad",
        } as const)
      : ({ shape: "lock", note: say("pinned"), tone: "good" } as const);
  const isWrongBuild =
    podParts.length > 0 && pods.every((pod, index) => ids[buildOf(pod)] === target && podParts[index]?.tone === "bad");
  const parts: readonly Part[] = [
    { id: "name", at: [0, spread(0, 1, rows)], name: shortImage(image), color: "gray", ...pin },
    ...ids.map((id, index): Part => {
      const note = tagsOf(id).join(", ") || say("noTag");
      return {
        id,
        shape: "image",
        at: [1, spread(index, ids.length, rows)],
        name: say("buildNumber", { number: index + 1 }),
        note,
        color: COLORS[index],
        tone: id === target && isWrongBuild ? "bad" : undefined,
      };
    }),
    ...podParts,
  ];
  const links = [
    { from: "name", to: target ?? "" },
    ...pods.map((pod, index): Link => ({ from: ids[buildOf(pod)] ?? "", to: `pod ${index}` })),
  ];
  const frames = ["Deployment", say("registry"), say("pods")].map(
    (title, column) => ({ shape: "area", title, columns: [column, column] }) as const,
  );
  return { diagram: { columns: [1, 1, 1.15], rows, parts, links, frames }, measures: [goodOf("rightBuild", podParts)] };
}
