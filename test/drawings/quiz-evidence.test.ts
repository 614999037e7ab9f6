// What the figures' drawings show of a question's run, and of a learner's own answer.
import { expect, test } from "vitest";
import { chapterOf } from "../../labs/chapters/index.ts";
import { judgeAnswer } from "../../labs/kinds/quiz/judge-answer.ts";
import { playQuestion } from "../../labs/kinds/quiz/play-question.ts";
import { transcriptText } from "../../labs/kinds/quiz/transcript.ts";
import { answerOfSample, type QuestionRun, runOf, type Sample } from "../../labs/format/question-run.ts";
import { drawAnswer, drawQuestion } from "../../src/features/quiz/worker/draw-run.ts";
import type { LanesPicture } from "../../src/pictures/drawings/general/lanes/model.ts";
import type { SpreadPicture } from "../../src/pictures/drawings/traffic/spread/spread.ts";
import { countConnections, hasFailed } from "../../src/pictures/drawings/traffic/spread/traffic.ts";

function findRun(chapter: string, id: string): QuestionRun {
  const { quiz } = chapterOf(chapter)!;
  const item = quiz.items.find((one) => one.id === id)!;
  return runOf(quiz, item)!;
}

function drawEvidence(chapter: string, id: string): unknown {
  const run = findRun(chapter, id);
  return drawQuestion(run, playQuestion(run)).evidence.drawing?.snapshot.pictures[0];
}

function answer(chapter: string, id: string, sample: Sample): { readonly text: string; readonly data: unknown } {
  const run = findRun(chapter, id);
  const judged = judgeAnswer(run, answerOfSample(run, sample));
  return { text: transcriptText(judged.transcript), data: drawAnswer(run, judged)?.snapshot.pictures[0] };
}

test.each([
  ["load-balancing", "take-turns", { "//api;": "//api-pods;" }, /502[^]*Connection refused.*:80\//],
  ["load-balancing", "take-turns", { "//api;": "//api" }, /unexpected "\}"/],
  ["load-balancing", "name-the-pods", "kubectl create service clusterip api-pods --clusterip=None", /can't find/i],
  ["cni", "stuck-on-its-node", { "10.96.0.0/12": "default" }, /invalid CIDR address/],
])("%s/%s shows what is wrong with %j", (chapter, id, sample, error) => {
  expect(answer(chapter, id, sample).text).toMatch(error);
});

test("the requests that a wrong fix loses are drawn", () => {
  const data = answer("load-balancing", "take-turns", { "//api;": "//api-pods;" }).data as SpreadPicture;
  expect(data.requests.filter(hasFailed)).toHaveLength(9);
  expect(data.skipsService).toBe(true);
});

test.each([
  ["curl -s 'api/?[1-12]' | grep Hostname | uniq -c", 1],
  ["curl -s -H 'Connection: close' 'api/?[1-12]' | sort -u", 12],
])("%s is drawn with its own requests and connections", (line, connections) => {
  const { data } = answer("load-balancing", "reach-several-pods", `kubectl exec client -- ${line}`);
  const { requests } = data as SpreadPicture;
  expect(requests).toHaveLength(12);
  expect(countConnections(requests).client).toBe(connections);
});

test.each([
  ["load-balancing", "reach-several-pods", "kubectl get pods"],
  ["load-balancing", "reach-several-pods", "kubectl exec client -- curl -s -H 'Connection: close' 'api/?[1-40]'"],
  ["ip-classes", "which-route", "ssh worker-2 ip route get 10.244.1.80"],
])("%s/%s draws nothing where it would have to guess: %s", (chapter, id, line) => {
  expect(answer(chapter, id, line).data).toBeUndefined();
});

test("the chosen route lies above the shorter prefix that also matches", () => {
  expect(drawEvidence("ip-classes", "longest-prefix")).toMatchObject({
    shelves: [{ cidr: "172.16.5.0/24" }],
    wider: ["172.16.0.0/12"],
    chosen: 0,
  });
});

test("each container's lane has its own SIGTERM", () => {
  const { lanes, marks } = drawEvidence("termination", "sidecars") as LanesPicture;
  const signaled = marks!.toSorted((a, b) => a.at - b.at).map(({ lane }) => lanes[lane!]!.title);
  expect(signaled).toEqual(["app", "logger", "proxy"]);
});
