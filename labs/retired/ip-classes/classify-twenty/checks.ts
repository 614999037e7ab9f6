import type { LabCode } from "../../../model/lab-code.ts";
import type { Truth } from "../../../model/run.ts";
import { ADDRESSES, classifyAddress } from "./addresses.ts";

export const code: LabCode = { calculated };

function calculated(): Truth {
  return { addresses: Object.fromEntries(ADDRESSES.map((address) => [address, { ...classifyAddress(address) }])) };
}
