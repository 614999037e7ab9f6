import type { World } from "@workbook/engine";
import { observeEach, show } from "../../../authoring/steps.ts";
import { serviceAddresses } from "../../../checks/network/addresses.ts";
import type { LabCode } from "../../../model/lab-code.ts";
import type { Run } from "../../../model/run.ts";
import type { CommandResult, Seen, Step } from "../../../scenario/step.ts";
import { LOAD_BALANCER_IPS } from "../../../chapters/in-and-out/cluster.ts";

const ENTRY_POINTS = ["cluster-ip", "node-port", "balancer", "ingress", "forward"] as const;
type EntryPoint = (typeof ENTRY_POINTS)[number];

/** Which clients reach the non-HTTP database through an entry point, and whether it routes by host name. */
interface Reachability {
  readonly pod: boolean;
  readonly you: boolean;
  readonly colleague: boolean;
  readonly home: boolean;
  readonly byName: boolean;
}

/** The test for a suitable entry point, by question and row. */
const REQUIREMENTS: Readonly<Record<string, Readonly<Record<string, (entryPoint: Reachability) => boolean>>>> = {
  inside: {
    worker: ({ pod, colleague, home }) => pod && !colleague && !home,
    look: ({ you, pod, colleague, home }) => you && !pod && !colleague && !home,
  },
  office: {
    screen: ({ colleague, home }) => colleague && !home,
    tool: ({ colleague, home }) => colleague && !home,
  },
  outside: { game: ({ home }) => home, shops: ({ byName }) => byName },
};

const PROBES_PER_ENTRY_POINT = 4;

/** Every entry point is probed in the same way, so one run serves all requirements. */
const RUNS: readonly Run[] = [
  {
    steps: [
      { remark: "no-http" },
      "kubectl port-forward pod/tea 9000:5678 &",
      "sleep 1",
      show("kubectl get services,ingresses"),
      ...ENTRY_POINTS.map(probeStep),
      ...Object.entries(REQUIREMENTS).flatMap(([id, requirements]) =>
        observeEach(`${id}/*`, requirements, (fits, observation) =>
          ENTRY_POINTS.filter((entryPoint) => fits(reachabilityOf(entryPoint, observation))),
        ),
      ),
    ],
  },
];

export const code: LabCode = { runs: RUNS };

function reachabilityOf(entryPoint: EntryPoint, { world, results }: Seen): Reachability {
  const address = addressOf(world, entryPoint);
  const [fromPod, fromYou, tea, coffee] = results.slice(1 + PROBES_PER_ENTRY_POINT * ENTRY_POINTS.indexOf(entryPoint));
  const you = connects(fromYou);
  const colleague = you && !address.startsWith("localhost");
  return {
    pod: connects(fromPod),
    you,
    colleague,
    // The office's private addresses cannot be reached from home.
    home: colleague && !address.startsWith("192.168."),
    byName: tea?.stdout.trim() === "tea" && coffee?.stdout.trim() === "coffee",
  };
}

function addressOf(world: World, entryPoint: EntryPoint): string {
  return {
    "cluster-ip": `${serviceAddresses(world, "inside").clusterIp}:9000`,
    "node-port": "192.168.64.3:30900",
    balancer: `${serviceAddresses(world, "balancer").externalIp}:9000`,
    ingress: `${LOAD_BALANCER_IPS[0]}:80`,
    forward: "localhost:9000",
  }[entryPoint];
}

function connects(result: CommandResult | undefined): boolean {
  return result?.stdout.trim() === "tea" || result?.stderr.includes("bytes received") === true;
}

function probeStep(entryPoint: EntryPoint): Step {
  return ({ world }) => {
    const address = addressOf(world, entryPoint);
    const [host, port] = address.split(":");
    return [
      `kubectl exec client -- curl -sS -m 1 http://${address}`,
      `curl -sS -m 1 http://${address}`,
      ...["tea", "coffee"].map(
        (name) => `curl -sS -m 1 --resolve ${name}.example:${port}:${host} http://${name}.example:${port}`,
      ),
    ];
  };
}
