import { exec } from "@workbook/engine";
import { createElement } from "react";
import { renderToStaticMarkup } from "react-dom/server";
import { expect, test } from "vitest";
import { stageStarter } from "../../labs/grading/stage.ts";
import type { Target, Verdict } from "../../src/pictures/drawings/contract.ts";
import { Drawing } from "../../src/pictures/drawings/control-plane/switchboard/drawing.tsx";
import type { Switchboard } from "../../src/pictures/drawings/control-plane/switchboard/model.ts";
import { liveDrawing } from "../../src/pictures/worker/lab-picture/live.ts";
import { casesOf } from "../../labs/verify/cases.ts";
import { sightingOf } from "../labs/drawn-after.ts";
import { loadLab } from "../labs/load.ts";
import { stoppedComponentsLab } from "../labs/small-labs.ts";

const lab = stoppedComponentsLab();
const { world: start } = stageStarter(lab);
const MANAGER = "ssh control-plane mv /root/kube-controller-manager.yaml /etc/kubernetes/manifests";
const REPAIR = `${MANAGER}; ssh worker-1 systemctl start kubelet; sleep 15`;
const GOALS = ["running", "unscheduled", "missing", "dead", "served", "stopped", "outage"];

const draw = (goal: string, world = start) =>
  liveDrawing({ ...lab, picture: { view: "switchboard", app: "shop", node: "worker-1", goal } }, [start, world])!;

test.each([
  ["missing", "true"],
  ["unscheduled", `ssh control-plane mv /etc/kubernetes/manifests/kube-scheduler.yaml /root; ${MANAGER}`],
  ["running", REPAIR],
  ["dead", `${REPAIR}; ssh worker-1 'systemctl stop kubelet; pkill -9 nginx'`],
])("only the goal %s is reached after %s", (goal, line) => {
  const { world } = exec(start, `${line}; sleep 3`);
  expect(GOALS.filter((one) => !draw(one, world).showsTrouble)).toEqual([goal]);
});

const clickOf = ({ kind, name, isUp }: Target) => (isUp === false ? `start ${kind} ${name}` : undefined);

const markupOf = ({ snapshot, options }: ReturnType<typeof draw>, verdict?: Verdict) =>
  renderToStaticMarkup(
    createElement(Drawing, {
      data: snapshot.pictures[0] as Switchboard,
      options,
      snapshot,
      verdict,
      share: 1,
      speed: 0,
      size: { width: 540, height: 352 },
      onClick: () => undefined,
      clickOf,
    }),
  );

test("containerd is drawn while it is stopped", () => {
  const isDrawnAfter = (line: string) => markupOf(draw("dead", exec(start, line).world)).includes(">containerd<");
  const stop = "ssh worker-1 systemctl stop containerd";
  expect(["true", stop, `${stop}; ${stop.replace("stop", "start")}`].map(isDrawnAfter)).toEqual([false, true, false]);
});

test("each wanted Pod has a target, and only a part with a command is a button", () => {
  const drawn = draw("running");
  const markup = markupOf(drawn);
  expect(markup.match(/switchboard-stall/g)).toHaveLength(2);
  expect(markup.match(/(?<=role="button"[^>]*aria-label=")[^"]+/g)).toEqual([
    "start StaticPod kube-controller-manager",
    "start Kubelet kubelet",
  ]);
  expect(drawn.snapshot.values).toEqual({ awake: "kube-scheduler" });
});

test("a link is drawn once its component has written it", () => {
  const presentAfter = (line: string) =>
    (draw("running", exec(start, line).world).snapshot.pictures[0] as Switchboard).links
      .filter(({ state }) => state === "present")
      .map(({ name }) => name);
  expect(presentAfter("true")).toEqual(["Deployment"]);
  expect(presentAfter(`${MANAGER}; sleep 3`)).toEqual(["Deployment", "ReplicaSet", "Pod"]);
});

test("the nodes' CPUs are hidden until a node has been described", () => {
  const level = loadLab("components/bind-two-pods").lab;
  const { world } = stageStarter(level);
  const isHiddenAfter = (look: string) =>
    (liveDrawing(level, [world], [sightingOf(world, look, level)])!.snapshot.pictures[0] as Switchboard).hidesCpus;
  expect(["kubectl get nodes", level.level!.begin!.prompt!].map(isHiddenAfter)).toEqual([true, false]);
});

test("the finale's control plane Pods are listed as ready, as the picture shows them", () => {
  const { world } = stageStarter(loadLab("components/asleep-on-the-job").lab);
  expect(exec(world, "kubectl get pods -n kube-system").stdout).toMatch(/^(?![^]*0\/1)[^]*etcd-control-plane +1\/1/);
});

test("each look in the finale gets its own reply, for as long as that is true", () => {
  const finale = loadLab("components/asleep-on-the-job").lab;
  const { world: first } = stageStarter(finale);
  const copied = exec(first, "ssh control-plane cp /root/kube-scheduler.yaml /etc/kubernetes/manifests").world;
  const looks = ["kubectl get pods -A", "ssh control-plane ls /root", "ssh worker-1 systemctl start kubelet"];
  const foundIn = (world: typeof first) =>
    looks.map((look) => liveDrawing(finale, [first, world], [sightingOf(world, look)])?.found?.id);
  expect(foundIn(first)).toEqual(["absent", "aside", "awake"]);
  expect(foundIn(copied)).toEqual([undefined, undefined, "awake"]);
});

test("a goal mark fills with its own check, and all of them with the win", () => {
  const level = loadLab("components/serve-without-kubectl").lab;
  const drawn = liveDrawing(level, [stageStarter(level).world])!;
  const marksWith = (isSolved: boolean, ...passed: string[]) =>
    markupOf(drawn, { isSolved, passed }).match(/(?<=data-goal=")\w+/g);
  expect(marksWith(false)).toEqual(["open", "open"]);
  expect(marksWith(false, "stopped")).toEqual(["met", "open"]);
  expect(marksWith(true)).toEqual(["met", "met"]);
});

test("the turns that are drawn exceed their budget only in the answers that are refused for it", () => {
  const level = loadLab("components/one-battery").lab;
  const { world: first } = stageStarter(level);
  const turnsOf = (commands: readonly string[]) => {
    const world = commands.reduce((before, line) => exec(before, line).world, first);
    return (liveDrawing(level, [first, world])!.snapshot.pictures[0] as Switchboard).turns!;
  };
  expect(turnsOf(level.solution.commands)).toEqual({
    taken: ["kube-controller-manager", "kube-scheduler", "kubelet", "kube-controller-manager"],
    limit: 5,
  });
  const { alternatives, mistakes } = casesOf(level);
  const isOver = ({ submission }: { submission: { commands: readonly string[] } }) =>
    turnsOf(submission.commands).taken.length > 5;
  expect(alternatives.filter(isOver)).toEqual([]);
  expect(mistakes.filter(isOver).map(({ reason }) => reason)).toEqual(["too-many"]);
});
