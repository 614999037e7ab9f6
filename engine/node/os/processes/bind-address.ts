// Whether a server can listen on the one address that it asks for. After Linux net/ipv4/af_inet.c, __inet_bind.
// Not modeled: ip_nonlocal_bind, and a Pod's further addresses.
import { parseIpv4 } from "../../../network/stack/address.ts";
import { withChanges } from "../../../network/stack/changes.ts";
import { isGroup } from "../../../network/stack/groups.ts";
import { isLocal } from "../../../network/stack/routing.ts";
import { emitProblem } from "./output.ts";
import { exited, type ServerProgram, type Task, type TaskContext } from "./task.ts";

/** A broadcast or multicast address can be bound, although no TCP connection arrives there. */
export function exitIfAddressForeign(
  { name, ports }: ServerProgram,
  pid: number,
  context: TaskContext,
): Task | undefined {
  const { address, port } = ports[0] ?? {};
  if (address === undefined || address === context.inside?.ip) return undefined;
  if (parseIpv4(address) === undefined) {
    emitProblem(context, `${name}: bad address '${address}:${port}'\n`);
    return exited(pid, 1);
  }
  const { derived, changes } = context.networks?.open() ?? {};
  const fabric = derived && (changes === undefined ? derived() : withChanges(derived(), changes));
  const space = fabric?.spaces[context.inside?.space ?? ""];
  if (space === undefined || isLocal(space, address))
    emitProblem(context, `${name}: not simulated: listening only on ${address}\n`);
  else if (isGroup(space, address)) return undefined;
  else emitProblem(context, `${name}: bind: Cannot assign requested address\n`);
  return exited(pid, 1);
}
