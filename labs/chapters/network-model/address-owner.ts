import { view, type World } from "@workbook/engine";
import { exec } from "../../checks/fork.ts";
import { podAt } from "../../authoring/small-world.ts";
import { nodeWithIp } from "../../checks/network/addresses.ts";
import type { Seen } from "../../scenario/step.ts";

/** Returns the name of the node or Pod that has the address, or else `loopback`, `bridge` or `outside`. */
export function ownerOf(world: World, address: string): string {
  if (address.startsWith("127.")) return "loopback";
  const owner =
    nodeWithIp(world, address) ??
    view(world).pods.find(({ namespace, ip }) => namespace === "default" && ip === address)?.name;
  return owner ?? (address.endsWith(".1") && address.startsWith("10.") ? "bridge" : "outside");
}

/** Returns the owner of the last client address in the Pod's access log. */
export function lastClientOf(world: World, pod: string): string {
  const line = exec(world, `kubectl logs ${pod} -c web --tail=1`).stdout;
  return ownerOf(world, line.split(" ")[0]);
}

export function ipOf(world: World, pod: string): string {
  return podAt(world, pod).status?.podIP ?? "";
}

/** The command that prints the last request in a Pod's access log. */
export function lastRequestCommand(pod: string): string {
  return `kubectl logs ${pod} -c web --tail=1`;
}

/** Returns the owner of the address at the start of the last command's output. */
export function ownerOfPrintedAddress({ world, stdout }: Seen): string {
  return ownerOf(world, stdout.split(/\s/)[0] ?? "");
}
