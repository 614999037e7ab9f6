// The full-size network tools, which nodes and the netshoot image have.
import { packetTools } from "../packets/tools.ts";
import type { Program } from "../processes/task.ts";

export const NETWORK_TOOLS: Readonly<Record<string, Program>> = {
  arping: (call, context) => packetTools.arping(call, context),
  bridge: (call, context) => packetTools.bridge(call, context),
  conntrack: (call, context) => packetTools.conntrack(call, context),
  ip: (call, context) => packetTools.ip(call, context, "iproute2"),
  iptables: (call, context) => packetTools.iptables(call, context),
  "iptables-restore": (call, context) => packetTools.iptablesRestore(call, context),
  "iptables-save": (call, context) => packetTools.iptablesSave(call, context),
  sysctl: (call, context) => packetTools.sysctl(call, context),
  tcpdump: (call, context) => packetTools.tcpdump(call, context),
  tc: (call, context) => packetTools.tc(call, context),
  traceroute: (call, context) => packetTools.traceroute(call, context),
};
