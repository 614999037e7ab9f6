import type { World } from "@workbook/engine";
import { exec } from "../../checks/fork.ts";

/** Whether an HTTP request from the Pod to the address gets a response. */
export function getsResponse(world: World, pod: string, address: string): boolean {
  return exec(world, `kubectl exec ${pod} -- sh -c 'curl -s -m 2 http://${address}'`).exitCode === 0;
}
