import { contains, parseCidr, parseIpv4 } from "@workbook/engine";
import { tableOf } from "../../../checks/fork.ts";
import type { LabCode } from "../../../model/lab-code.ts";
import type { Truth } from "../../../model/run.ts";
import {
  eniCountFor,
  type Ec2InstanceType,
  INSTANCE_TYPES,
  maxPodsOn,
  type WarmTarget,
} from "../../../chapters/pod-to-pod-cross-node/vpc.ts";

/** Two machines in the subnet 10.0.7.0/24. */
const ADDRESSES: Readonly<Record<string, readonly string[]>> = {
  "machine-a": ["10.0.7.21", "10.0.7.134", "10.0.7.80", "10.0.7.23"],
  "machine-b": ["10.0.7.22", "10.0.7.97", "10.0.7.140"],
};

const INSTANCE_TYPE_NAMES = Object.keys(INSTANCE_TYPES);
const POD_COUNTS = ["1", "9", "10"];
const WARM_TARGETS: Readonly<Record<string, WarmTarget>> = { card: { cards: 1 }, addresses: { addresses: 2 } };
const RANGES = ["10.0.7.0/24", "10.0.7.16/29", "10.0.7.0/25"];

export const code: LabCode = { calculated };

function calculated(): Truth {
  const machineOf = (type: string): Ec2InstanceType => INSTANCE_TYPES[type] ?? { cards: 0, addresses: 0 };
  const eniColumns = Object.entries(WARM_TARGETS).map(([id, warmTarget]) => {
    const count = (pods: number): number => eniCountFor(machineOf("m5.large"), pods, warmTarget);
    return [id, count] as const;
  });
  return {
    limits: tableOf(INSTANCE_TYPE_NAMES, machineOf, { pods: maxPodsOn }),
    cards: tableOf(POD_COUNTS, Number, Object.fromEntries(eniColumns)),
    range: RANGES.find(containsOnlyMachineA) ?? "none",
  };
}

function containsOnlyMachineA(range: string): boolean {
  const cidr = parseCidr(range);
  const isIn = (ip: string): boolean => cidr !== undefined && contains(cidr, parseIpv4(ip) ?? 0);
  const { "machine-a": addressesOfA = [], "machine-b": addressesOfB = [] } = ADDRESSES;
  return addressesOfA.every(isIn) && !addressesOfB.some(isIn);
}
