// A drawing must not contradict the key of the question that it answers.
import { createElement } from "react";
import { renderToStaticMarkup } from "react-dom/server";
import { expect, test } from "vitest";
import { chapterOf } from "../../labs/chapters/index.ts";
import { judgeAnswer } from "../../labs/kinds/quiz/judge-answer.ts";
import { playQuestion } from "../../labs/kinds/quiz/play-question.ts";
import { answerOfSample, runOf, type Sample } from "../../labs/format/question-run.ts";
import { drawAnswer, drawQuestion } from "../../src/features/quiz/worker/draw-run.ts";
import { layoutOf } from "../../src/pictures/drawings/control-plane/relay/layout.ts";
import { statusOf } from "../../src/pictures/drawings/control-plane/relay/status.ts";
import { Volumes } from "../../src/pictures/drawings/pods/rooms/files.tsx";
import { layOutRooms } from "../../src/pictures/drawings/pods/rooms/layout.ts";

const WIDTH = 700;

function pictureOf(chapter: string, id: string, answer?: Sample) {
  const { quiz } = chapterOf(chapter);
  const item = quiz.items.find((one) => one.id === id);
  const run = runOf(quiz, item);
  const drawing =
    answer === undefined
      ? drawQuestion(run, playQuestion(run)).evidence.drawing
      : drawAnswer(run, judgeAnswer(run, answerOfSample(run, answer)));
  return drawing.snapshot.pictures[0];
}

test.each([
  ["probes", "never-policy", "ended"],
  ["pods", "exit-zero", "backOff"],
])("a container waits to restart only if its policy restarts it: %s/%s", (chapter, id, state) => {
  expect(pictureOf(chapter, id).phases.at(-1).state).toBe(state);
});

test("a kube-proxy that stops on one node still works on the other", () => {
  const data = pictureOf("components", "one-node-is-stale");
  const layout = layoutOf(data, WIDTH);
  const proxies = layout.stations.filter(({ component }) => component === "kube-proxy");
  expect(proxies.map((station) => statusOf({ data, layout, now: data.beats }, station))).toMatchObject([
    { isStopped: true, done: [] },
    { isStopped: false, done: [{ deed: "routed" }] },
  ]);
});

test("a Pod that names an unknown node is among those without a node", () => {
  const { states } = pictureOf("components", "without-a-scheduler", { "spec:": "spec:\n  nodeName: worker-9" });
  expect(states.at(-1).pods).toMatchObject([{ node: undefined, isGood: false }]);
});

test("containers that mount different volumes are not wired to one", () => {
  const scene = pictureOf("pods", "share-the-log", { "/in ": "/in, readOnly: true " }).at(-1);
  const frame = { ...layOutRooms(scene, WIDTH), first: scene, before: scene, scene, step: 1, share: 1 };
  expect(renderToStaticMarkup(createElement(Volumes, frame))).toMatch(/“output”.*“input”/);
});
