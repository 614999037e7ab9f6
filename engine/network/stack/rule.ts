// An iptables rule as iptables-save writes it: its matches and its target. After iptables-extensions(8).
import { invariant } from "../../foundations/kernel/invariant.ts";
import { parseIpv4 } from "./address.ts";
import type { Chain, NetNamespace, Tuple } from "./fabric.ts";
import type { Packet } from "./frame.ts";
import type { Passage } from "./passage.ts";
import { isLocal, isWithin } from "./routing.ts";

export interface Rule {
  readonly text: string;
  readonly matches: readonly Condition[];
  /** Absent if the rule only counts. */
  readonly target: string | undefined;
  readonly isGoto: boolean;
  /** The list of the `recent` match that records the source of matching packets. */
  readonly remembers: string | undefined;
  readonly options: Readonly<Record<string, string>>;
}

interface Condition {
  readonly match: Match;
  readonly value: string;
  readonly isNot: boolean;
}

/** The packet and kernel state that a rule's matches can read. */
export interface IptablesMatchContext {
  readonly passage: Passage;
  readonly space: NetNamespace;
  readonly states: () => readonly string[];
  /** The first packet of the connection, before any translation. Undefined for an untracked packet. */
  readonly original: () => Tuple | undefined;
  /** How long ago a list of `recent` last saw the source. */
  readonly seenSeconds: (list: string) => number;
  /** Whether a rule with this probability matches this time. */
  readonly isPicked: (probability: number, rule: string) => boolean;
  /** Counts this packet for a rule, and returns how many the rule had seen before it. */
  readonly turnOf: (rule: string) => number;
}

type Match = (value: string, context: IptablesMatchContext, rule: string) => boolean;

function matchPorts(...sides: readonly ("sourcePort" | "destinationPort")[]): Match {
  return (
    value,
    {
      passage: {
        packet: { body },
      },
    },
  ) => "sourcePort" in body && sides.some((side) => value.split(",").some((range) => isInPortRange(range, body[side])));
}

function matchAddress(side: "source" | "destination"): Match {
  return (value, { passage }) => isAmongAddresses([value], passage.packet[side]);
}

function matchOriginal(side: "source" | "destination" | "sourcePort" | "destinationPort"): Match {
  return (value, { original }) => {
    const found = original()?.[side];
    return typeof found === "number"
      ? isInPortRange(value, found)
      : found !== undefined && isAmongAddresses([value], found);
  };
}

const inState: Match = (value, { states }) => states().some((state) => value.split(",").includes(state));

const MATCHES: Readonly<Record<string, Match>> = {
  "-s": matchAddress("source"),
  "-d": matchAddress("destination"),
  "--src-range": matchAddress("source"),
  "--dst-range": matchAddress("destination"),
  "-p": (value, { passage }) => value === "all" || value === passage.packet.body.protocol,
  "-i": (value, { passage }) => matchesInterface(value, passage.input),
  "-o": (value, { passage }) => matchesInterface(value, passage.output),
  "--sport": matchPorts("sourcePort"),
  "--sports": matchPorts("sourcePort"),
  "--dport": matchPorts("destinationPort"),
  "--dports": matchPorts("destinationPort"),
  "--ports": matchPorts("sourcePort", "destinationPort"),
  "--ctstate": inState,
  "--state": inState,
  "--ctorigsrc": matchOriginal("source"),
  "--ctorigdst": matchOriginal("destination"),
  "--ctorigsrcport": matchOriginal("sourcePort"),
  "--ctorigdstport": matchOriginal("destinationPort"),
  "--tcp-flags": (value, { passage }) => hasFlags(value, passage.packet),
  "--mark": (value, { passage }) => {
    const [wanted = 0, mask = 0xffff_ffff] = value.split("/").map(Number);
    return (passage.mark & mask) === (wanted | 0);
  },
  "--dst-type": (value, { passage, space }) => (value === "LOCAL") === isLocal(space, passage.packet.destination),
  // Only ipamd uses this option, after `--dst-type LOCAL`.
  "--limit-iface-in": (_, { passage, space }) =>
    space.devices[passage.input]?.addresses.some(({ ip }) => ip === passage.packet.destination) === true,
  "--src-type": (value, { passage, space }) => (value === "LOCAL") === isLocal(space, passage.packet.source),
  "--probability": (value, { isPicked }, rule) => isPicked(Number(value), rule),
  "--every": (value, { turnOf }, rule) =>
    turnOf(rule) % Number(value) === Number(/ --packet (\d+)/.exec(rule)?.[1] ?? 0),
  "--icmp-type": (
    value,
    {
      passage: {
        packet: { body },
      },
    },
  ) => body.protocol === "icmp" && (value === "any" || `${ICMP_NUMBERS[body.type]}/`.startsWith(`${value}/`)),
  "--rcheck": (value, { seenSeconds }) => {
    const [list, seconds] = value.split(" ");
    return seenSeconds(list) <= Number(seconds);
  },
  "--match-set": (value, { passage, space }) => isInSet(value, passage.packet, space),
};

/** Type and code. Source: RFC 792, RFC 1812. */
const ICMP_NUMBERS: Readonly<Record<string, string>> = {
  "echo-request": "8/0",
  "echo-reply": "0/0",
  "time-exceeded": "11/0",
  "network-unreachable": "3/0",
  "host-unreachable": "3/1",
  "port-unreachable": "3/3",
  "fragmentation-needed": "3/4",
  prohibited: "3/13",
};

/** Options that match nothing by themselves, by the number of their arguments. */
const NON_MATCH_OPTIONS: Readonly<Record<string, number>> = {
  "-m": 1,
  "--comment": 1,
  "--mode": 1,
  "--nfacct-name": 1,
  "--name": 1,
  "--mask": 1,
  "--seconds": 1,
  "--rsource": 0,
  "--packet": 1,
};

/** The other options that do not have exactly one argument. */
const ARGUMENT_COUNTS: Readonly<Record<string, number>> = {
  "--notrack": 0,
  "--random-fully": 0,
  "--random": 0,
  "--persistent": 0,
  "--tcp-flags": 2,
  "--match-set": 2,
  "--limit-iface-in": 0,
  "--restore-mark": 0,
};

/** The two forms of the `recent` match that kube-proxy writes, as iptables-save prints them. */
const RECENT_CHECK = /--rcheck --seconds (\d+) --reap --name (\S+)/;
const RECENT_SET = /--set --name (\S+) /;

/** The words of a rule; one in quotes may contain spaces. */
export function tokenizeRule(text: string): readonly string[] {
  return [...text.matchAll(/"((?:[^"\\]|\\.)*)"|\S+/g)].map(([word, quoted]) => quoted ?? word);
}

const parsed = new WeakMap<readonly string[], readonly Rule[]>();

export function rulesOf({ rules }: Chain): readonly Rule[] {
  const known = parsed.get(rules) ?? rules.map(parseRule);
  parsed.set(rules, known);
  return known;
}

function parseRule(text: string): Rule {
  const matches: Condition[] = [];
  const options: Record<string, string> = {};
  let target: string | undefined;
  let isGoto = false;
  const tokens = tokenizeRule(text.replace(RECENT_CHECK, '--rcheck "$2 $1"').replace(RECENT_SET, ""));
  for (let index = 0; index < tokens.length; index++) {
    const isNot = tokens[index] === "!";
    const option = tokens[isNot ? ++index : index] ?? "";
    const count = NON_MATCH_OPTIONS[option] ?? ARGUMENT_COUNTS[option] ?? 1;
    const value = tokens.slice(index + 1, index + 1 + count).join(" ");
    index += count;
    if (option === "-j" || option === "-g") {
      target = value;
      isGoto = option === "-g";
    } else if (target !== undefined) options[option] = value;
    else if (NON_MATCH_OPTIONS[option] === undefined) {
      const match = MATCHES[option];
      invariant(match !== undefined, `the iptables match is known: ${option}`);
      matches.push({ match, value, isNot });
    }
  }
  return { text, matches, target, isGoto, options, remembers: RECENT_SET.exec(text)?.[1] };
}

export function matchesRule({ matches, text }: Rule, context: IptablesMatchContext): boolean {
  return matches.every(({ match, value, isNot }) => match(value, context, text) !== isNot);
}

/** Each item is an address, a CIDR or a range `FIRST-LAST`. */
export function isAmongAddresses(items: readonly string[], ip: string): boolean {
  return items.some((item) => {
    if (item.includes("/")) return isWithin(item, ip);
    const [first = 0, last = first] = item.split("-").map(parseIpv4);
    const address = parseIpv4(ip) ?? -1;
    return address >= first && address <= last;
  });
}

/** `veth+` is every device whose name begins with `veth`. */
export function matchesInterface(value: string, device: string): boolean {
  return value.endsWith("+") ? device.startsWith(value.slice(0, -1)) : device === value;
}

/** `80`, `30000:32767`. */
function isInPortRange(value: string, port: number): boolean {
  const [first = 0, last = first] = value.split(":").map(Number);
  return port >= first && port <= last;
}

const FLAG_LETTERS: Readonly<Record<string, string>> = { FIN: "F", SYN: "S", RST: "R", PSH: "P", ACK: ".", URG: "U" };

/** `FIN,SYN,RST,ACK SYN`: of the flags in the first list, exactly those in the second are set. */
function hasFlags(value: string, { body }: Packet): boolean {
  const [mask = [], set = []] = value.split(" ").map((list): string[] => list.split(","));
  return (
    body.protocol === "tcp" &&
    mask.every((flag) => body.flags.includes(FLAG_LETTERS[flag] ?? "?") === set.includes(flag))
  );
}

/** `NAME dst,dst`. Elements are written as ipset(8) lists them: `80`, `10.96.0.1`, `10.96.0.1,tcp:443`, `10.96.0.1,tcp:443,10.0.0.0/8`. */
function isInSet(value: string, { source, destination, body }: Packet, { sets }: NetNamespace): boolean {
  const [name, directions = ""] = value.split(" ");
  const elements = sets[name] ?? [];
  const port = "destinationPort" in body ? String(body.destinationPort) : "";
  if (directions === "dst") return elements.includes(destination) || elements.includes(port);
  const pair = `${directions.startsWith("src") ? source : destination},${body.protocol}:${port}`;
  if (!directions.endsWith(",src")) return elements.includes(pair);
  return elements.some(
    (element) => element.startsWith(`${pair},`) && isAmongAddresses([element.slice(pair.length + 1)], source),
  );
}
