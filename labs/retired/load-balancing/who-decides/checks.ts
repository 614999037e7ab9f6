import { type BalancingLayer, maySplit, type Sent } from "@workbook/engine";
import type { LabCode } from "../../../model/lab-code.ts";
import type { Truth } from "../../../model/run.ts";

const LAYERS: readonly BalancingLayer[] = ["2", "3", "4", "7"];

/** The first request of a client on the internet. Its frames come from the border router. */
const FIRST_REQUEST: Sent = { hardware: "border", addresses: "198.51.100.9", ports: "40001", request: "GET /cart 1" };

/** Later requests, each of which is compared with the first. */
const LATER_REQUESTS: Readonly<Record<string, Sent>> = {
  request: { ...FIRST_REQUEST, request: "GET /cart 2" },
  url: { ...FIRST_REQUEST, request: "GET /search" },
  connection: { ...FIRST_REQUEST, ports: "40002", request: "GET /cart 3" },
  client: { ...FIRST_REQUEST, addresses: "198.51.100.77", request: "GET /cart 4" },
  neighbour: { hardware: "neighbour", addresses: "10.8.1.7", ports: "50001", request: "GET /cart 5" },
};

export const code: LabCode = { calculated };

function calculated(): Truth {
  const rows = Object.entries(LATER_REQUESTS).map(([row, sent]) => [
    row,
    LAYERS.filter((layer) => maySplit(layer, FIRST_REQUEST, sent)),
  ]);
  return { anew: Object.fromEntries(rows) as Readonly<Record<string, readonly string[]>> };
}
