// Reads what the bakery's two containers send each other: the HTTP request from `shop` to `baker`, and the signal
// with which `baker` tells `shop` to reload.
import type { World } from "@workbook/engine";
import { replyTo } from "../../reading/commands.ts";
import { execCommand, type FoundContainer, type FoundContainers, variableIn } from "./containers.ts";
import { type BakerCall, CONTAINER_NAMES, type ContainerName, type Signal } from "./model.ts";

const HTTP_PORT = 80;
/** The option that names the signal: `-s HUP`, `-n 1`, or else one word, such as `-HUP` or `-1`. */
const SIGNAL_OPTION = String.raw`-[sn] +\w+|-(?![sn] )\w+`;
/** Finds the 7 in `kill 7`, `kill -HUP 7` or `kill -s 1 -- 7`. */
const PID_IN_SCRIPT = new RegExp(String.raw`\bkill +(?:(?:${SIGNAL_OPTION}) +)?(?:-- +)?(?<pid>\d+)`);
/** Finds the nginx in `pkill -HUP nginx` or `pidof nginx`. */
const NAME_IN_SCRIPT = /\b(?:pkill|killall|pidof|pgrep)(?: -\w+)* (?<name>\w+)/;
/** The PID of the Pod's pause process, if its containers share a PID namespace. */
const PAUSE_PID = 1;

/** Sends the shop's request to the address in its variable BAKER, such as `localhost:81`. */
export function readCall(world: World, shop: FoundContainer): BakerCall | undefined {
  const address = variableIn(shop, "BAKER");
  return address ? { ...sendCall(world, shop, address, `sh -c 'wget -T 1 -qO- "$BAKER"'`), from: "shop" } : undefined;
}

export function sendCall(
  world: World,
  caller: FoundContainer,
  address: string,
  command: string = `wget -T 1 -qO- ${address}`,
): Omit<BakerCall, "from"> {
  const { hasPassed, text } = replyTo(world, execCommand(caller, command));
  const [host, portText] = address.replace(/^http:\/\//, "").split(/[:/]/);
  const port = Number(portText) || HTTP_PORT;
  if (hasPassed) return { address, port, error: undefined };
  // The ports that are drawn are those of the caller's Pod, so a failed call to another host ends at none of them.
  const isOwnPod = ["localhost", "127.0.0.1", caller.hostname, caller.pod.status.podIP].includes(host);
  return { address, port: isOwnPod ? port : undefined, error: text };
}

/**
 * Finds which container the baker's script signals. An ignored signal leaves no trace, so the PID or name in the script
 * is looked up among the processes that the baker can see.
 */
export function readSignal(containers: FoundContainers): Signal {
  const { pod, spec } = containers.baker ?? {};
  const isShared = pod?.spec.shareProcessNamespace === true && (containers.shop?.pod ?? pod) === pod;
  const script = [spec?.command, spec?.args].flat().join(" ");
  const targetPid = Number(PID_IN_SCRIPT.exec(script)?.groups?.["pid"]);
  const targetName = NAME_IN_SCRIPT.exec(script)?.groups?.["name"];
  if (isShared && targetPid === PAUSE_PID) return { isShared, receiver: "pause" };

  const runsTarget = (container: ContainerName): boolean => {
    const processes = containers[container]?.inside.processes ?? [];
    return processes.some(
      ({ pid, command }) => pid === targetPid || (targetName !== undefined && command.startsWith(targetName)),
    );
  };
  const hasRestarted = (container: ContainerName): boolean => (containers[container]?.inside.restarts ?? 0) > 0;
  const visibleToBaker = isShared ? CONTAINER_NAMES : (["baker"] as const);
  // If the signal has ended its target, no process has that PID any longer, but the container's restart identifies it.
  return { isShared, receiver: visibleToBaker.find(runsTarget) ?? CONTAINER_NAMES.find(hasRestarted) };
}
