// Programs that particular images add to BusyBox or replace in it.
import { repositoryOf } from "../../../api/image-name.ts";
import { notSimulated } from "../../../foundations/posix/tool.ts";
import type { AppletCall, AppletResult } from "../processes/applet-call.ts";
import { ss } from "../system/sockets.ts";
import { NETWORK_TOOLS } from "./network-tools.ts";
import { bindNslookup, host } from "./bind-nslookup.ts";
import { reverseName } from "./name-applets.ts";
import { resolvConfOf, resolve } from "../connections/resolver.ts";
import type { TaskContext, Program } from "../processes/task.ts";

const OLD_BUSYBOX: Readonly<Record<string, Program>> = { nslookup };

const BIND: Readonly<Record<string, Program>> = { nslookup: bindNslookup, host };

/** Source: nicolaka/netshoot, Dockerfile. Its ping is busybox's here. */
const NETSHOOT: Readonly<Record<string, Program>> = {
  ...BIND,
  ...NETWORK_TOOLS,
  ss: ({ words }, context) => ss(words, context),
};

/** Programs that an image, or an older version of one, has in addition to or in place of those of busybox. */
export function programsOfImage(image: string): Readonly<Record<string, Program>> | undefined {
  if (image.includes("netshoot")) return NETSHOOT;
  if (/agnhost|dnsutils|dnstools/.test(image)) return BIND;
  if (!image.includes("busybox")) return undefined;
  const [, minor] = /\bbusybox:1\.(\d+)/.exec(image) ?? [];
  const isOld = minor === undefined ? ABANDONED_BUSYBOX.includes(repositoryOf(image)) : Number(minor) < 29;
  return isOld ? OLD_BUSYBOX : undefined;
}

/** Every tag of these is older than BusyBox 1.29. Source: kubernetes.io, Debug Services, and Connecting Applications with Services. */
const ABANDONED_BUSYBOX: readonly string[] = ["registry.k8s.io/busybox", "radial/busyboxplus"];

/**
 * Follows busybox 1.28 networking/nslookup.c. It uses the C library, which applies the search list even to names with a
 * dot. Version 1.29 does not, which is why the Kubernetes documentation uses `busybox:1.28`.
 */
function nslookup({ words }: AppletCall, context: TaskContext): AppletResult {
  const [, name, serverArg] = words;
  if (name === undefined) return { code: 1, stdout: "", stderr: "Usage: nslookup HOST [DNS_SERVER]\n" };
  const [server = "127.0.0.1"] = resolvConfOf(context).servers;
  if ((serverArg ?? server) !== server) return notSimulated("nslookup", "another server");
  const lineOf = (ip: string, index: number): string =>
    `Address ${index + 1}: ${ip}${reverseNameSuffix(ip, server, context)}\n`;
  const head = `Server:    ${server}\n${lineOf(server, 0)}\n`;
  const found = resolve(name, context);
  if (found.kind === "not-simulated") return { ...notSimulated("nslookup", found.what), stdout: head };
  if (found.kind === "unknown") return { code: 1, stdout: head, stderr: `nslookup: can't resolve '${name}'\n` };
  const lines = [found.ip, ...(found.others ?? [])].map(lineOf);
  return { code: 0, stdout: `${head}Name:      ${name}\n${lines.join("")}`, stderr: "" };
}

/** Returns the address's PTR name with a leading space, or an empty string. */
function reverseNameSuffix(ip: string, server: string, { inside }: TaskContext): string {
  const reply = inside?.query?.(server, { name: reverseName(ip), type: "PTR" });
  const name = reply !== undefined && "records" in reply ? reply.records[0]?.value : undefined;
  return name === undefined ? "" : ` ${name}`;
}
