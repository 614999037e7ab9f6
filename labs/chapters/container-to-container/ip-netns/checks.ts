import type { World } from "@workbook/engine";
import { advance, exec } from "../../../checks/fork.ts";
import { observe, show } from "../../../authoring/steps.ts";
import { atTheEnd } from "../../../checks/moment.ts";
import type { Evidence, Failure } from "../../../model/lab.ts";
import type { LabCode } from "../../../model/lab-code.ts";
import { printedBy } from "../../../authoring/small-world.ts";
import type { Run } from "../../../model/run.ts";
import { inHost } from "../../../authoring/node-commands.ts";

/** What somebody has left running, in a namespace of its own. */
const LEFT = "sleep 200000";

const RUNS: readonly Run[] = [
  {
    steps: [
      show("ssh worker-1 ip netns list"),
      "ssh worker-1 lsns -t net",
      observe("hidden", ({ stdout }) => pidIn(stdout)),
    ],
  },
];

export const code: LabCode = {
  checks: {
    named: atTheEnd(({ world }) => (isNamed(world, "blue") ? undefined : failed("named"))),
    loopback: atTheEnd(({ world }) =>
      exec(world, inHost("blue", "ping -c 1 127.0.0.1")).exitCode === 0 ? undefined : failed("loopback"),
    ),
    inside: atTheEnd(({ world }) => {
      const pids = printedBy(advance(world, { for: 60_000 }), "ssh worker-1 ip netns pids blue");
      if (pids === "") return failed("inside");
      return pids.split(/\s+/).some((pid) => ["1", pidOfLeft(world)].includes(pid))
        ? failed("inside/existing")
        : undefined;
    }),
    tidy: atTheEnd(({ world }) => (isNamed(world, "old") ? failed("tidy") : undefined)),
    others: atTheEnd(hasOthers),
  },
  runs: RUNS,
  diagnoses: [
    {
      reason: "named/no-spaces",
      checks: ["named"],
      fits: ({ ran }) => ran.some(({ stderr }) => /ipnetns\w*: .*not found/.test(stderr)),
    },
    {
      reason: "inside/outside",
      checks: ["inside"],
      misconception: "container-to-container/made-is-entered",
      fits: ({ world }) => printedBy(world, "ssh worker-1 ps -C sleep -o args").includes("sleep 5000"),
    },
    {
      reason: "hidden/named",
      checks: ["hidden"],
      misconception: "container-to-container/list-is-complete",
      fits: ({ world, submission }) => {
        const pid = String(submission.answers["hidden"]).trim();
        return /^\d+$/.test(pid) && printedBy(world, `ssh worker-1 ip netns identify ${pid}`) !== "";
      },
    },
  ],
};

function failed(reason: string): Failure {
  return { kind: "failed", reason, facts: {} };
}

function namesIn(world: World): readonly string[] {
  return printedBy(world, "ssh worker-1 ip netns")
    .split("\n")
    .map((line) => line.split(" ")[0] ?? "");
}

function isNamed(world: World, name: string): boolean {
  return namesIn(world).includes(name);
}

/** The namespace of the Pod is there, and whatever was left running still runs. */
function hasOthers({ world }: Evidence): Failure | undefined {
  if (!namesIn(world).some((name) => name.startsWith("cni-"))) return failed("others");
  return pidOfLeft(world) === "" ? failed("others") : undefined;
}

function pidOfLeft(world: World): string {
  return pidIn(printedBy(world, "ssh worker-1 lsns -t net"));
}

function pidIn(namespaces: string): string {
  const line = namespaces.split("\n").find((one) => one.endsWith(LEFT));
  return line?.trim().split(/\s+/)[3] ?? "";
}
