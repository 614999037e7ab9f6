import type { World } from "@workbook/engine";
import { advance, exec } from "../../../checks/fork.ts";
import { observe, show } from "../../../authoring/steps.ts";
import { atTheEnd } from "../../../checks/temporal.ts";
import type { Evidence, Failure } from "../../../model/lab.ts";
import type { LabCode } from "../../../model/lab-code.ts";
import { printedBy } from "../../../authoring/small-world.ts";
import type { Run } from "../../../model/run.ts";
import { inHost } from "../../../checks/network/node-commands.ts";

/** The process that the lab leaves running in an unnamed network namespace. */
const LEFTOVER_COMMAND = "sleep 200000";

const RUNS: readonly Run[] = [
  {
    steps: [
      show("ssh worker-1 ip netns list"),
      "ssh worker-1 lsns -t net",
      observe("hidden", ({ stdout }) => parseLeftoverPid(stdout)),
    ],
  },
];

export const code: LabCode = {
  checks: {
    named: atTheEnd(({ world }) => (hasNamespace(world, "blue") ? undefined : failed("named"))),
    loopback: atTheEnd(({ world }) =>
      exec(world, inHost("blue", "ping -c 1 127.0.0.1")).exitCode === 0 ? undefined : failed("loopback"),
    ),
    inside: atTheEnd(({ world }) => {
      const pids = printedBy(advance(world, { for: 60_000 }), "ssh worker-1 ip netns pids blue");
      if (pids === "") return failed("inside");
      return pids.split(/\s+/).some((pid) => ["1", leftoverPid(world)].includes(pid))
        ? failed("inside/existing")
        : undefined;
    }),
    tidy: atTheEnd(({ world }) => (hasNamespace(world, "old") ? failed("tidy") : undefined)),
    others: atTheEnd(checkOthersRemain),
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

function namespaceNames(world: World): readonly string[] {
  return printedBy(world, "ssh worker-1 ip netns")
    .split("\n")
    .map((line) => line.split(" ")[0]);
}

function hasNamespace(world: World, name: string): boolean {
  return namespaceNames(world).includes(name);
}

/** The Pod's namespace and the leftover process must both still exist. */
function checkOthersRemain({ world }: Evidence): Failure | undefined {
  if (!namespaceNames(world).some((name) => name.startsWith("cni-"))) return failed("others");
  return leftoverPid(world) === "" ? failed("others") : undefined;
}

function leftoverPid(world: World): string {
  return parseLeftoverPid(printedBy(world, "ssh worker-1 lsns -t net"));
}

function parseLeftoverPid(lsnsOutput: string): string {
  const line = lsnsOutput.split("\n").find((row) => row.endsWith(LEFTOVER_COMMAND));
  return line?.trim().split(/\s+/)[3] ?? "";
}
