import { inForms } from "../../model/item.ts";
import type { Item, Quiz, Variant } from "../../model/quiz.ts";
import { optionsIn } from "../../authoring/quiz-options.ts";

const options = optionsIn("containers");

function engine(experiment: string): Item["key"] {
  return { from: "engine", experiment: `containers-${experiment}` };
}

/** What the first of two busy containers gets of one core, in hundredths. */
function share(a: number, b: number, right: number): Variant {
  return {
    facts: { a, b, right },
    question: {
      kind: "number",
      unit: "percent",
      right,
      tolerance: 1,
      beliefs: [
        { value: a / 10, misconception: "containers/requests-are-caps" },
        { value: 50, misconception: "containers/everybody-gets-the-same" },
      ],
    },
  };
}

/** The quiz of chapter 12. Keys from the engine are computed again by `workbook verify`. */
export const containersQuiz: Quiz = {
  chapter: "containers",
  items: [
    {
      id: "kernels",
      claims: ["001-21", "001-22"],
      asks: "run",
      asksConfidence: true,
      key: engine("kernels"),
      kind: "predict-run",
      options: options(["own", "container-is-a-machine"], ["same"]),
    },
    {
      id: "controllers",
      claims: ["001-30"],
      asks: "run",
      asksConfidence: true,
      key: engine("no-controller"),
      kind: "single",
      options: options(
        ["io", "cgroups-limit-the-network"],
        ["bandwidth"],
        ["pids", "cgroups-limit-the-network"],
        ["none", "cgroups-limit-the-network"],
      ),
    },
    {
      id: "without-limits",
      claims: ["001-25"],
      asks: "run",
      asksConfidence: true,
      key: engine("without-limits"),
      kind: "predict-run",
      options: options(["all"], ["requested", "requests-are-caps"], ["half", "everybody-gets-the-same"]),
    },
    inForms({ id: "share", claims: ["001-31"], asks: "run", asksConfidence: true, key: engine("share") }, [
      share(600, 200, 75),
      share(200, 300, 40),
      share(400, 100, 80),
    ]),
    {
      id: "over-limit",
      claims: ["001-31"],
      asks: "run",
      asksConfidence: false,
      key: engine("over-limit"),
      kind: "predict-run",
      options: options(["slowed", "memory-is-throttled"], ["swapped", "memory-is-throttled"], ["killed"]),
    },
    {
      id: "shared-in-a-pod",
      claims: ["000-43", "000-44", "000-46", "000-47", "001-24"],
      asks: "run",
      asksConfidence: true,
      key: engine("shared-in-a-pod"),
      kind: "multiple",
      options: options(
        ["net"],
        ["pid", "pods/pid-is-shared"],
        ["ipc"],
        ["mnt", "pods/volumes-are-everywhere"],
        ["uts"],
      ),
    },
    {
      id: "new-mounts",
      claims: ["001-27", "001-28"],
      asks: "run",
      asksConfidence: false,
      key: engine("new-mounts"),
      kind: "predict-output",
      options: options(["copy"], ["empty", "new-is-empty"], ["refused", "no-walls"]),
    },
    {
      id: "sandbox",
      claims: ["001-22"],
      asks: "run",
      asksConfidence: true,
      key: engine("sandbox-after-crash"),
      kind: "single",
      options: options(["runs-on", "sandbox-survives"], ["moves", "scheduler/moves-pods"], ["falls"]),
    },
    {
      id: "docker-images",
      claims: ["001-05", "003-14", "004-05"],
      asks: "run",
      asksConfidence: false,
      key: engine("runtime"),
      kind: "single",
      options: options(
        ["runs"],
        ["refused", "components/docker-runs-containers"],
        ["converted", "components/docker-runs-containers"],
      ),
    },
    {
      id: "first-version",
      claims: ["001-29"],
      asks: "run",
      asksConfidence: false,
      key: engine("on-first-version"),
      kind: "predict-run",
      options: options(["starts", "any-cgroups-will-do"], ["refuses"], ["no-limits", "any-cgroups-will-do"]),
    },
    {
      id: "misprint",
      claims: ["001-26"],
      asks: "recall",
      asksConfidence: false,
      key: { from: "source", url: "https://man7.org/linux/man-pages/man7/namespaces.7.html" },
      kind: "single",
      options: options(["command-line", "no-walls"], ["container", "container-is-a-machine"], ["namespace"]),
    },
    {
      id: "who-does-what",
      claims: ["001-23", "001-27", "001-29", "001-34", "001-35"],
      asks: "reason",
      asksConfidence: false,
      key: { from: "source", url: "https://github.com/opencontainers/runtime-spec/blob/main/config-linux.md" },
      kind: "match",
      left: ["own-address", "less-cpu", "own-files", "own-kernel", "two-programs"],
      right: ["net-namespace", "cgroup", "image", "sandbox", "pod"],
      pairs: {
        "own-address": "net-namespace",
        "less-cpu": "cgroup",
        "own-files": "image",
        "own-kernel": "sandbox",
        "two-programs": "pod",
      },
      misconception: "containers/container-is-a-machine",
    },
  ],
};
