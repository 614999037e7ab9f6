import type { Headers, HopView, InterfaceView, NamespaceView, NetworkView } from "@workbook/engine";

/** What a hop means, in words. */
export interface Explained {
  readonly kind: "move" | "rewrite" | "tunnel" | "deliver" | "drop";
  /** The lowest level of detail that shows it. */
  readonly detail: "path" | "arp" | "all";
  /** A few words: `DNAT`, `Route lookup`. */
  readonly title: string;
  readonly text: string;
  /** What the hop's `match` is, where it is worth showing: `Matching route`. */
  readonly matchLabel?: string;
}

/** The other hops of the same packet. */
interface Around {
  /** The interface that the frame came from, for a hop that receives one. */
  readonly sender: HopView | undefined;
  readonly earlier: readonly HopView[];
  readonly later: readonly HopView[];
}

interface Context extends Around {
  readonly view: NetworkView;
  readonly hop: HopView;
  /** The namespace, as a sentence names it. */
  readonly who: string;
}

/** Undefined for a hop that a later step describes. */
export function explain(view: NetworkView, hop: HopView, around: Around): Explained | undefined {
  const context = { ...around, view, hop, who: nameOf(view, hop.namespace) };
  const explained = (BY_STEP[hop.step] ?? atHook)(context);
  return explained && { ...explained, text: explained.text.replace(/^your /, "Your ") };
}

const BY_STEP: Readonly<Record<string, (context: Context) => Explained | undefined>> = {
  process: atProcess,
  route: atRoute,
  neighbour: atNeighbour,
  bridge: atBridge,
  out: leaving,
  in: arriving,
};

function namespaceOf({ hosts }: NetworkView, id: string): NamespaceView | undefined {
  return hosts.flatMap((host) => host.namespaces).find((one) => one.id === id);
}

function interfaceOf(view: NetworkView, hop: HopView): InterfaceView | undefined {
  return namespaceOf(view, hop.namespace)?.interfaces.find(({ name }) => name === hop.interface);
}

export function nameOf(view: NetworkView, id: string): string {
  const { kind, name = id } = namespaceOf(view, id) ?? {};
  return kind === "pod" || kind === "system-pod" ? `Pod ${name}` : kind === "named" ? `netns ${name}` : name;
}

const TCP_NAMES: Readonly<Record<string, string>> = {
  ...{ S: "SYN", "S.": "SYN-ACK", ".": "ACK", "P.": "data" },
  ...{ "F.": "FIN", F: "FIN", "R.": "RST", R: "RST" },
};

function segmentName(summary: string): string {
  if (summary.includes("HTTP: ")) return summary.includes("HTTP: HTTP/") ? "HTTP response" : "HTTP request";
  if (summary.includes("[.]") && !summary.includes("length 0")) return "TCP data";
  return `TCP ${TCP_NAMES[/\[(.*?)\]/.exec(summary)?.[1] ?? ""] ?? "segment"}`;
}

/** `TCP SYN`, `echo reply`. */
export function packetName(headers: Headers): string {
  const { protocol, summary, source, destination } = headers.inner ?? headers;
  if (protocol === "ARP") return summary.startsWith("Request") ? "ARP request" : "ARP reply";
  if (protocol === "TCP") return segmentName(summary);
  if (summary.startsWith("BOOTP/DHCP")) return summary.includes("Reply") ? "DHCP reply" : "DHCP broadcast";
  if (protocol === "UDP")
    return destination.endsWith(":53") ? "DNS query" : source.endsWith(":53") ? "DNS response" : "UDP datagram";
  const types = /echo request|echo reply|time exceeded|need to frag|admin prohibited/;
  const [type = summary.includes(" port ") ? "port unreachable" : "unreachable"] = types.exec(summary) ?? [];
  return `ICMP ${type.replace("need to frag", "fragmentation needed")}`;
}

function move(title: string, text: string, more: Partial<Explained> = {}): Explained {
  return { kind: "move", detail: "path", title, text, ...more };
}

function drop(text: string, matchLabel?: string): Explained {
  return { kind: "drop", detail: "path", title: "Dropped", text, ...(matchLabel === undefined ? {} : { matchLabel }) };
}

function addressOf(endpoint: string): string {
  return endpoint.replace(/:\d+$/, "");
}

/** A broadcast or multicast reaches several hosts, so one that discards it does not make it fail. */
function atGroupMember({ hop: { after, decision, match = "" }, who, earlier, later }: Context): Explained {
  const name = packetName(after);
  const message = match.startsWith("DHCP") ? { matchLabel: "DHCP message" } : {};
  if (decision === "sent") return move("Sent", `${who} sends the ${name} to ${after.destination}.`, message);
  if (decision === "delivered")
    return move("Delivered", `${who} receives the ${name}.`, { kind: "deliver", ...message });
  if (name.startsWith("DHCP")) return drop(`The DHCP server in ${who} has no address to offer.`, "Reason");
  const text = `${who} ignores pings to a broadcast or multicast address.`;
  const isAnswered = [...earlier, ...later].some((one) => one.decision === "delivered");
  return isAnswered ? move("Ignored", text, { matchLabel: "Setting" }) : drop(text, "Setting");
}

function atProcess(context: Context): Explained {
  const { hop, who } = context;
  const { after, decision } = hop;
  if (after.summary.startsWith("BOOTP") || after.destination.startsWith("224.")) return atGroupMember(context);
  const isSent = decision === "sent";
  if (after.inner !== undefined && decision !== "dropped") {
    const how = after.protocol === "IPIP" ? "the packet in a second IP packet" : "the whole frame in a new UDP packet";
    const text = isSent
      ? `${who} wraps ${how}, addressed to the other end of the tunnel, ${addressOf(after.destination)}.`
      : `The outer packet is addressed to ${who}, which removes the outer headers.`;
    return move(isSent ? "Encapsulation" : "Decapsulation", text, { kind: "tunnel" });
  }
  if (isSent) return move("Sent", `${who} sends the ${packetName(after)} to ${after.destination}.`);
  if (decision === "dropped") return drop(`${who} discards the packet.`, "Reason");
  const text = `The destination address belongs to ${who}, which receives the ${packetName(after)}.`;
  return move("Delivered", text, { kind: "deliver" });
}

const REFUSALS: Readonly<Record<string, string>> = {
  "net.ipv4.ip_forward = 0": "it is addressed to another host and IP forwarding is off",
  rp_filter: "a reply would leave through another interface (reverse path filtering)",
  "martian source": "its source address is one of the host's own",
  "martian destination": "a loopback address must not arrive from the network",
};

/** The real server in an IPVS entry that leaves the packet's addresses unchanged. */
function realServerIn({ match = "" }: HopView): string | undefined {
  return /-> ([\d.]+):\d+ (?:Route|Tunnel)$/.exec(match)?.[1];
}

function atRoute({
  hop: { after, decision, match = "", interface: name, namespace },
  who,
  earlier,
}: Context): Explained {
  const chosen = earlier.findLast((one) => one.namespace === namespace && realServerIn(one) !== undefined);
  const ip = (chosen && realServerIn(chosen)) ?? addressOf(after.destination);
  if (decision === "missing") return drop(`${who} has no route to ${ip}, so the packet goes no further.`);
  if (decision === "dropped") {
    const reason =
      REFUSALS[match] ??
      (match.startsWith("mtu ") ? `it exceeds the MTU of ${name} and must not be fragmented` : undefined);
    return drop(`${who} drops the packet${reason === undefined ? "" : `, because ${reason}`}.`, "Reason");
  }
  const via = / via (\S+)/.exec(match)?.[1];
  const result = match.startsWith("local ")
    ? "It is a local address, so the packet goes through the loopback interface."
    : via === undefined
      ? `It is directly reachable through ${name}.`
      : `The next hop is ${via}, through ${name}.`;
  return move("Route lookup", `${who} looks up ${ip} in its routing table. ${result}`, {
    matchLabel: "Matching route",
  });
}

function atNeighbour({ hop: { decision, match = "", interface: name }, who }: Context): Explained {
  const [ip] = match.split(" ");
  if (decision === "dropped")
    return drop(`No host on ${name} replied to the ARP requests for ${ip}, so ${who} gives up.`, "ARP cache entry");
  if (decision === "missing")
    return move("ARP needed", `${who} does not know the MAC address of ${ip} yet, so the packet waits for ARP.`, {
      detail: "arp",
    });
  return move("ARP cache", `${who} finds the MAC address of ${ip} in its ARP cache.`, {
    detail: "arp",
    matchLabel: "ARP cache entry",
  });
}

function atBridge({ view, hop }: Context): Explained {
  const { decision, match = "", interface: name } = hop;
  const port = / dev (\S+)/.exec(match)?.[1] ?? "";
  const entry = { matchLabel: "Forwarding entry" };
  if (decision === "learned")
    return move("Bridge learns", `Bridge ${name} notes that the source MAC address is behind its port ${port}.`, {
      ...entry,
      detail: "arp",
    });
  if (decision === "forwarded")
    return move("Bridge", `Bridge ${name} knows the destination MAC address and forwards the frame to ${port}.`, entry);
  if (decision === "flooded") {
    const [group] = /(?:broad|multi)cast$/.exec(match) ?? [];
    const why = group === undefined ? "The destination MAC address is unknown" : `The frame is a ${group}`;
    return move("Bridge floods", `${why}, so bridge ${name} copies the frame to all its other ports.`);
  }
  if (decision === "filtered")
    return move("Bridge", `The destination is behind the port that the frame came from, so ${name} ignores it.`, entry);
  if (interfaceOf(view, hop)?.kind === "vxlan")
    return drop(`Tunnel ${name} has no forwarding entry for the destination MAC address.`, "Lookup");
  return drop(`The bridge of ${name} is down, so the frame goes no further.`);
}

const LINK_REFUSAL = /^(?:mtu |source\/destination check)/;

/** A link drops a frame because of its size, or a VPC because of an address. */
function refusedByLink({ interface: name, match = "" }: HopView, who: string): Explained {
  if (!match.startsWith("mtu "))
    return drop(`The VPC drops the packet, because it has not assigned the address to ${name} of ${who}.`, "Reason");
  return drop(`The frame exceeds the MTU of ${name} in ${who}. The sender is not told.`, "Limit");
}

function leaving({ view, hop, who, later }: Context): Explained | undefined {
  const { interface: name } = hop;
  const kind = interfaceOf(view, hop)?.kind;
  if (LINK_REFUSAL.test(hop.match ?? "")) return refusedByLink(hop, who);
  if (hop.decision === "dropped")
    return drop(
      kind === "dummy" ? `${name} is a dummy interface, which discards every frame.` : `${name} in ${who} is down.`,
    );
  if (kind === "bond") return move("Bond", `Bond ${name} in ${who} chooses the link ${later[0]?.interface ?? ""}.`);
  if (kind === "vxlan") return move("Tunnel", `The frame enters the VXLAN interface ${name}.`);
  if (later.length > 0) return undefined;
  if (hop.after.protocol === "ARP")
    return move("No receiver", `The frame leaves ${name}, but no interface receives it.`);
  const why = kind === "veth" ? "the other end of the veth pair is down" : "no interface on the link accepts it";
  return drop(`The frame leaves ${name} in ${who}, but ${why}.`);
}

function arriving({ view, hop, who, sender, earlier, later }: Context): Explained {
  const { interface: name } = hop;
  if (LINK_REFUSAL.test(hop.match ?? "")) return refusedByLink(hop, who);
  if (hop.decision === "dropped") {
    const text = `The destination MAC address is not that of ${name}, so ${who} ignores the frame.`;
    const isCopy = [...earlier, ...later].some(({ decision }) => decision === "delivered") || later.length > 0;
    return isCopy ? move("Ignored", text, { detail: "arp" }) : drop(text);
  }
  const kind = interfaceOf(view, hop)?.kind;
  if (kind === "loopback") return move("Loopback", `The packet loops back through ${name} and never leaves ${who}.`);
  if (kind === "vxlan") return move("Tunnel", `The original frame comes out of the VXLAN interface ${name}.`);
  if (kind === "bond") return move("Bond", `The link passes the frame up to its bond ${name}.`);
  if (kind === "ipip") return move("Tunnel", `The original packet comes out of the tunnel interface ${name}.`);
  if (sender === undefined) return move("Received", `The frame arrives at ${name} in ${who}.`);
  const from = `${sender.interface} in ${nameOf(view, sender.namespace)}`;
  if (kind === "veth") return move("veth pair", `The frame crosses the veth pair from ${from} to ${name} in ${who}.`);
  return move("Link", `The frame travels from ${from} to ${name} in ${who}.`);
}

function atHook({ hop, who }: Context): Explained {
  const { step: hook, decision, match, after, before = after } = hop;
  const rule = match === undefined ? {} : { matchLabel: match.startsWith("-P") ? "Chain policy" : "Matching rule" };
  if (decision === "dropped") {
    const verb = /REJECT|reject/.test(match ?? "") ? "rejects" : "drops";
    return drop(`netfilter in ${who} ${verb} the packet at the ${hook} hook.`, rule.matchLabel);
  }
  const realServer = realServerIn(hop);
  if (realServer !== undefined) {
    const text = `IPVS in ${who} sends this connection to the real server ${realServer}, without changing the packet's addresses.`;
    return move("IPVS", text, { matchLabel: "IPVS entry" });
  }
  if (decision !== "translated") {
    const why = match === undefined ? "No rule stops it." : "A rule accepts it.";
    return move(hook, `The packet passes the ${hook} hook of netfilter in ${who}. ${why}`, { ...rule, detail: "all" });
  }
  const side = before.destination === after.destination ? "source" : "destination";
  const change = `the ${side} from ${before[side]} to ${after[side]}`;
  const isByRule = /DNAT|SNAT|MASQUERADE|REDIRECT|dnat|snat|masquerade/.test(match ?? "");
  if (isByRule || (match !== undefined && !match.startsWith("-")))
    return move(side === "source" ? "SNAT" : "DNAT", `At the ${hook} hook, ${who} rewrites ${change}.`, {
      ...rule,
      kind: "rewrite",
    });
  const text = `conntrack in ${who} recognizes the connection and rewrites ${change}. No NAT rule is consulted.`;
  return move("NAT by conntrack", text, { kind: "rewrite" });
}
