import type { World } from "@workbook/engine";
import { exec } from "../../../checks/fork.ts";
import { observe, show } from "../../../authoring/steps.ts";
import type { LabCode } from "../../../model/lab-code.ts";
import { withManifest } from "../../../authoring/small-world.ts";
import type { Run } from "../../../model/run.ts";
import type { Seen } from "../../../scenario/step.ts";
import { manyEndpoints } from "../../../chapters/service-discovery/endpoints.ts";

/** The upper bound of the search: far more records than fit in a UDP response. */
const RECORDS_MAX = 60;

const RUNS: readonly Run[] = [
  ...["20", "40", "100"].map((count): Run => ({
    start: (world) => withManifest(world, manyEndpoints(Number(count))),
    steps: [
      dig("+noedns "),
      observe(`transport/${count}/plain`, transportIn),
      dig(""),
      observe(`transport/${count}/edns`, transportIn),
    ],
  })),
  // Shows the largest answer that fits, and the next larger one.
  {
    steps: [
      ({ world }) => {
        const fits = largestByUdp(world);
        return [fits, fits + 1].flatMap((count) => [
          { path: "many.yaml", text: manyEndpoints(count) },
          show("kubectl apply -f many.yaml"),
          "sleep 40",
          dig("+noedns "),
        ]);
      },
      observe("largest", ({ results: [fitting], stdout }) =>
        fitting?.stdout.includes("(UDP)") === true && stdout.includes("(TCP)")
          ? Number(/ANSWER: (\d+)/.exec(fitting.stdout)?.[1])
          : Number.NaN,
      ),
    ],
  },
];

export const code: LabCode = { runs: RUNS };

/** Returns the transport of the final response, as dig reports it. */
function transportOf(world: World, option: string): string {
  const { stdout } = exec(world, `kubectl exec tools -- dig ${option} many.default.svc.cluster.local`);
  return stdout.includes("(TCP)") ? "tcp" : "udp";
}

/** Finds the largest number of records that fit in a UDP response, by binary search. */
function largestByUdp(world: World): number {
  let fits = 1;
  let tooMany = RECORDS_MAX;
  while (tooMany - fits > 1) {
    const count = Math.floor((fits + tooMany) / 2);
    if (transportOf(withManifest(world, manyEndpoints(count)), "+noedns") === "udp") fits = count;
    else tooMany = count;
  }
  return fits;
}

/** The filter keeps dig's lines about truncation, flags, the server and the message size. */
function dig(option: string): string {
  return `kubectl exec tools -- dig ${option}many.default.svc.cluster.local | grep '^;; [TfSM]'`;
}

function transportIn({ stdout }: Seen): string {
  return stdout.includes("(TCP)") ? "tcp" : "udp";
}
