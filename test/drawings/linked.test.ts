import { runToEnd, startExecution } from "@workbook/labs";
import { expect, test } from "vitest";
import { settingsOf } from "../../src/pictures/explorable/explorable-rules.ts";
import type { LinkedPicture } from "../../src/pictures/drawings/general/linked/graph.ts";
import { linkedOf } from "../../src/pictures/drawings/general/linked/reader.ts";
import { beginRun } from "../../src/pictures/worker/explorable/run.ts";
import { run, specs } from "./play.ts";

const lastOf = (picture: unknown, kind: string) =>
  (picture as LinkedPicture).scenes.at(-1)!.objects.filter((object) => object.kind === kind);

/** The kinds in the order in which they are drawn as deleted. */
function deletionsIn(picture: unknown) {
  const objects = (picture as LinkedPicture).scenes.flatMap((scene) => scene.objects);
  return [...new Set(objects.filter(({ status }) => status === "deleted").map(({ kind }) => kind))];
}

test.each([
  ["Delete", "gone", "deleted"],
  ["Retain", "Released", "Released"],
])("with %s, kubectl reports the volume as %s", (policy, original, status) => {
  const { pictures, values } = run("life-of-a-volume", { step: 4, policy });
  expect(values["original"]).toBe(original);
  expect(lastOf(pictures[0], "PersistentVolume")).toMatchObject([{ status, contents: ["orders"] }, { contents: [] }]);
});

test.each([
  ["scratch", "emptyDir"],
  ["shared", "PersistentVolume"],
  ["own", "PersistentVolume"],
])("with the design %s, a disk holds as many names as its Pod reads", (design, kind) => {
  const { pictures, values } = run("who-am-i", { design });
  expect(lastOf(pictures[0], kind).at(-1)!.contents).toHaveLength(Number(values["names"]));
});

test.each([{}, { restart: true }, { restart: true, policy: "Always" }, { tag: "v2" }])(
  "with %j, the Pods are linked to the build that they print",
  (settings) => {
    const { pictures, values } = run("which-build-runs", settings);
    const old = lastOf(pictures[0], "Image")[0]!.build;
    const pods = lastOf(pictures[0], "Pod").filter(({ status }) => status === undefined);
    expect([pods.length, pods.filter(({ build }) => build === old).length]).toEqual([4, Number(values["old"])]);
  },
);

test.each([
  [{ target: "deployment", held: false }, ["Deployment", "ReplicaSet", "Pod"]],
  [{ target: "orphan", held: false }, ["Deployment"]],
  [{ target: "namespace", held: true }, ["Pod"]],
  [{ target: "namespace", held: false }, ["Pod", "ReplicaSet", "Deployment", "Namespace"]],
])("%j deletes %j", (settings, kinds) => {
  const { pictures, values } = run("what-is-left", settings);
  expect(deletionsIn(pictures[0])).toEqual(kinds);
  expect(lastOf(pictures[0], "Pod").filter(({ status }) => status !== "deleted")).toHaveLength(Number(values["left"]));
});

test.each([
  ["life-of-a-volume", "kubectl delete pod/db pvc/db-claim", ["Pod", "PersistentVolumeClaim", "PersistentVolume"]],
  ["what-is-left", "kubectl delete deployment shop", ["Deployment", "ReplicaSet", "Pod"]],
])("a lab's kind of recording needs no options, on the cluster of %s", (id, command, kinds) => {
  const { start } = beginRun(specs.get(id)!, settingsOf(specs.get(id)!));
  const recorded = { start, execution: runToEnd(startExecution(start, [command, "sleep 25"])) };
  expect(deletionsIn(linkedOf(recorded, { view: "linked" }).data)).toEqual(kinds);
  expect(() => linkedOf(recorded, { view: "linked", namespace: "none" })).toThrow('nothing named "none"');
});

test("a Pod's finalizer is drawn before the deletion, and a claim's built-in one is not", () => {
  const lockedIn = (id: string) =>
    (run(id).pictures[0] as LinkedPicture).scenes[0]!.objects.filter(({ hasFinalizer }) => hasFinalizer);
  expect(lockedIn("what-is-left")).toMatchObject([{ kind: "Pod", status: undefined }]);
  expect(lockedIn("life-of-a-volume")).toEqual([]);
});
