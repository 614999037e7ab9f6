import { ipvsLegs, type IpvsMode } from "@workbook/engine";
import type { LabCode } from "../../../model/lab-code.ts";
import type { Truth } from "../../../model/run.ts";

const MODES: readonly IpvsMode[] = ["nat", "dr", "tun"];

export const code: LabCode = { calculated };

function calculated(): Truth {
  const rows = MODES.flatMap((mode) => {
    const { request, reply } = ipvsLegs(mode);
    return [[`${mode}-request`, { ...request }] as const, [`${mode}-reply`, { ...reply }] as const];
  });
  // Source: linuxvirtualserver.org, the ARP problem: the real servers also have the VIP, and must not answer ARP
  // requests for it.
  return { packets: Object.fromEntries(rows), answers: "director" };
}
