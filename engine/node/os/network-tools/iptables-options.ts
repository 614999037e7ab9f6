// The iptables matches and targets that the simulation evaluates, with a parser for each option's value. Follows
// iptables-extensions(8) 1.8.9.
import { formatIpv4, parseIpv4 } from "../../../network/stack/address.ts";
import { rangeOf } from "../../../network/stack/netlink.ts";

/** Why iptables refuses a value. */
export interface IptablesParseError {
  readonly problem: string;
}

/** Validates a value and returns it as iptables-save writes it. */
export type OptionValueParser = (value: string) => string | IptablesParseError;

export interface Option {
  /** The first name is the one that iptables-save writes. */
  readonly names: readonly string[];
  /** Absent for a flag. */
  readonly read?: OptionValueParser;
}

export interface Extension {
  /** In the order in which they are written. */
  readonly options: readonly Option[];
  /** Whether one of the options must be given. */
  readonly needsOption?: true;
}

export function notSimulated(what: string): IptablesParseError {
  return { problem: `not simulated: ${what}` };
}

/** Source: /etc/services of Debian 12. */
export const SERVICES: Readonly<Record<string, number>> = {
  ftp: 21,
  ssh: 22,
  telnet: 23,
  smtp: 25,
  domain: 53,
  http: 80,
  www: 80,
  ntp: 123,
  https: 443,
  mysql: 3306,
  postgresql: 5432,
  redis: 6379,
  "http-alt": 8080,
};

export const PROTOCOLS: Readonly<Record<string, number>> = { all: 0, icmp: 1, tcp: 6, udp: 17, sctp: 132 };

function getOwn<Value>(table: Readonly<Record<string, Value>>, name: string): Value | undefined {
  return Object.hasOwn(table, name) ? table[name] : undefined;
}

export const protocol: OptionValueParser = (value) => {
  const name = Object.keys(PROTOCOLS).find(
    (candidate) => candidate === value.toLowerCase() || String(PROTOCOLS[candidate]) === value,
  );
  if (name !== undefined) return name;
  return /^(?:\d+|esp|ah|gre|igmp|ipencap|vrrp|udplite|dccp)$/.test(value)
    ? notSimulated(`the protocol ${value}`)
    : { problem: `unknown protocol "${value}" specified` };
};

export const cidr: OptionValueParser = (value) => {
  const [ip, mask = "32"] = value.split("/");
  const bits = parseIpv4(mask)?.toString(2).padStart(32, "0");
  if (bits?.includes("01") === true) return notSimulated(`the non-contiguous mask ${mask}`);
  const numericLength = /^\d+$/.test(mask) ? Number(mask) : Infinity;
  const length = bits === undefined ? numericLength : bits.replaceAll("0", "").length;
  if (length > 32) return { problem: `invalid mask \`${mask}' specified` };
  if (length === 0) return "0.0.0.0/0";
  if (/[a-z]/i.test(ip)) return notSimulated(`host names in rules: ${ip}`);
  if (/^\d+(?:\.\d+){0,2}$/.test(ip)) return notSimulated(`the shortened address ${ip}`);
  return parseIpv4(ip) === undefined ? { problem: `host/network \`${ip}' not found` } : rangeOf(ip, length);
};

/** The conntrack match writes a single address without `/32`. */
const hostOrNetwork: OptionValueParser = (value) => {
  const range = cidr(value);
  return typeof range === "string" ? range.replace(/\/32$/, "") : range;
};

/** Returns a parser for a list, which reports the first invalid item. */
export function listOf(read: OptionValueParser, separator = ","): OptionValueParser {
  return (value) => {
    const items = value.split(separator).map(read);
    return (
      items.find((item) => typeof item !== "string") ?? items.filter((item) => typeof item === "string").join(separator)
    );
  };
}

const port: OptionValueParser = (value) => {
  const number = /^\d+$/.test(value) ? Number(value) : getOwn(SERVICES, value);
  return number === undefined || number > 65_535
    ? { problem: `invalid port/service \`${value}' specified` }
    : String(number);
};

const portRange: OptionValueParser = (value) => {
  const range = listOf(port, ":")(value.replace(/^:/, "0:").replace(/:$/, ":65535"));
  if (typeof range !== "string") return range;
  const [first = 0, last = first] = range.split(":").map(Number);
  if (first > last) return { problem: "invalid portrange (min > max)" };
  return first === last ? String(first) : range;
};

/** A list of names, written in the order of `all`. */
function nameList(all: readonly string[], formatError: (name: string) => string): OptionValueParser {
  return (value) => {
    const requested = value.toUpperCase().split(",");
    const invalidIndex = requested.findIndex((name) => !all.includes(name));
    return invalidIndex < 0
      ? all.filter((name) => requested.includes(name)).join(",")
      : { problem: formatError(value.split(",")[invalidIndex] ?? "") };
  };
}

const STATES = ["INVALID", "NEW", "RELATED", "ESTABLISHED", "UNTRACKED"];
export const TCP_FLAGS: readonly string[] = ["FIN", "SYN", "RST", "PSH", "ACK", "URG"];
const flagList = nameList([...TCP_FLAGS, "NONE"], (name) => `Unknown TCP flag \`${name}'`);

const ICMP_TYPES: Readonly<Record<string, string>> = {
  any: "any",
  "echo-request": "8",
  ping: "8",
  "echo-reply": "0",
  pong: "0",
  "time-exceeded": "11",
  "ttl-exceeded": "11",
  "destination-unreachable": "3",
  "network-unreachable": "3/0",
  "host-unreachable": "3/1",
  "port-unreachable": "3/3",
  "fragmentation-needed": "3/4",
  "communication-prohibited": "3/13",
  redirect: "5",
  "parameter-problem": "12",
};

const icmpType: OptionValueParser = (value) =>
  getOwn(ICMP_TYPES, value) ??
  (/^\d{1,3}(?:\/\d{1,3})?$/.test(value) ? value : { problem: `Unknown ICMP type \`${value}'` });

const hex: OptionValueParser = (value) =>
  /^(?:0x[\da-f]{1,8}|\d{1,9})$/i.test(value)
    ? `0x${Number(value).toString(16)}`
    : { problem: `bad mark value "${value}"` };

const address: OptionValueParser = (value) => {
  const parsed = parseIpv4(value);
  return parsed === undefined ? { problem: `Bad IP address "${value}"` } : formatIpv4(parsed);
};

const natAddress: OptionValueParser = (value) => {
  const [ip, ports] = value.split(":");
  if (ip === "" || ip.includes("-")) return notSimulated(`translation to ${value}`);
  const problem = [address(ip), ports === undefined ? "" : listOf(port, "-")(ports)].find(
    (result) => typeof result !== "string",
  );
  return problem ?? value;
};

const addressType: OptionValueParser = (value) =>
  value.toUpperCase() === "LOCAL" ? "LOCAL" : notSimulated(`the address type ${value}`);

/** A text as iptables-save quotes it. */
const quotedText: OptionValueParser = (value) =>
  /^[\w-]+$/.test(value) ? value : `"${value.replaceAll(/["\\']/g, String.raw`\$&`)}"`;

function count(name: string, minimum: number): OptionValueParser {
  return (value) =>
    /^\d{1,9}$/.test(value) && Number(value) >= minimum
      ? String(Number(value))
      : { problem: `statistic: bad value for option "${name}", or out of range (${minimum}-4294967295).` };
}

/** The kernel keeps a probability in steps of 2⁻³¹. */
const probability: OptionValueParser = (value) =>
  value !== "" && Number(value) >= 0 && Number(value) <= 1
    ? (Math.floor(Number(value) * 2 ** 31 + 0.5) / 2 ** 31).toFixed(11)
    : { problem: `statistic: bad value for option "--probability", or out of range (0-1).` };

const PORTS: readonly Option[] = [
  { names: ["--sport", "--source-port"], read: portRange },
  { names: ["--dport", "--destination-port"], read: portRange },
];

export const MATCHES: Readonly<Record<string, Extension>> = {
  tcp: {
    options: [
      ...PORTS,
      {
        names: ["--tcp-flags"],
        read: (value) => listOf(flagList, " ")(value.replaceAll(/\bALL\b/gi, TCP_FLAGS.join(","))),
      },
    ],
  },
  udp: { options: PORTS },
  icmp: { options: [{ names: ["--icmp-type"], read: icmpType }], needsOption: true },
  state: {
    options: [{ names: ["--state"], read: nameList(STATES, (name) => `Bad state "${name}"`) }],
    needsOption: true,
  },
  conntrack: {
    options: [
      { names: ["--ctstate"], read: nameList([...STATES, "SNAT", "DNAT"], (name) => `Bad ctstate "${name}"`) },
      ...["--ctorigsrc", "--ctorigdst"].map((name) => ({ names: [name], read: hostOrNetwork })),
      ...["--ctorigsrcport", "--ctorigdstport"].map((name) => ({ names: [name], read: portRange })),
    ],
    needsOption: true,
  },
  multiport: {
    options: [
      { names: ["--sports", "--source-ports"], read: listOf(portRange) },
      { names: ["--dports", "--destination-ports", "--dport"], read: listOf(portRange) },
      { names: ["--ports"], read: listOf(portRange) },
    ],
    needsOption: true,
  },
  comment: { options: [{ names: ["--comment"], read: quotedText }], needsOption: true },
  mark: { options: [{ names: ["--mark"], read: listOf(hex, "/") }], needsOption: true },
  addrtype: {
    options: ["--src-type", "--dst-type"].map((name) => ({ names: [name], read: addressType })),
    needsOption: true,
  },
  iprange: {
    options: ["--src-range", "--dst-range"].map((name) => ({ names: [name], read: listOf(address, "-") })),
    needsOption: true,
  },
  statistic: {
    options: [
      {
        names: ["--mode"],
        read: (value) => (value === "random" || value === "nth" ? value : { problem: `Bad mode "${value}"` }),
      },
      { names: ["--probability"], read: probability },
      { names: ["--every"], read: count("--every", 1) },
      { names: ["--packet"], read: count("--packet", 0) },
    ],
    needsOption: true,
  },
};

/** Extensions and options that iptables has and the simulation does not evaluate. */
export const UNSUPPORTED_NAMES: ReadonlySet<string> = new Set(
  (
    "bpf cgroup connbytes connlimit connmark dscp hashlimit helper ipvs length limit mac nfacct owner physdev pkttype policy quota recent rpfilter sctp set socket " +
    "string tcpmss time tos ttl u32 CLASSIFY CONNMARK DSCP NETMAP NFLOG NFQUEUE SET TCPMSS TEE TOS TPROXY TRACE TTL " +
    "ah cluster connlabel cpu dccp devgroup ecn esp ipcomp osf rateest realm AUDIT CHECKSUM CLUSTERIP CONNSECMARK ECN HMARK IDLETIMER LED RATEEST SECMARK SYNPROXY TCPOPTSTRIP ULOG " +
    "-f --fragment -c --set-counters --syn --log-level --log-tcp-sequence --log-tcp-options --log-ip-options --log-uid --log-macdecode " +
    "-E --rename-chain -W --wait-interval -M --modprobe -h --help --tcp-option --ctproto --ctreplsrc --ctrepldst --ctreplsrcport --ctrepldstport --ctexpire --ctstatus --ctdir --and-mark"
  ).split(" "),
);

const REJECTIONS = ["port-unreachable", "host-unreachable", "net-unreachable", "admin-prohibited"].map(
  (name) => `icmp-${name}`,
);

const rejection: OptionValueParser = (value) => {
  if (value === "tcp-reset" || REJECTIONS.includes(value)) return value;
  return /^icmp-(?:proto-unreachable|(?:host|net)-prohibited)$/.test(value)
    ? notSimulated(`--reject-with ${value}`)
    : { problem: `unknown reject type "${value}"` };
};

/** All ways of setting a mark are written as `--set-xmark value/mask`. */
function markParser(write: (value: number, mask: number) => readonly [number, number]): OptionValueParser {
  return (argument) => {
    const checked = listOf(hex, "/")(argument);
    if (typeof checked !== "string") return checked;
    const [value = 0, mask = 0xffff_ffff] = checked.split("/").map(Number);
    return write(value, mask)
      .map((part) => `0x${(part >>> 0).toString(16)}`)
      .join("/");
  };
}

const RANDOM: readonly Option[] = [{ names: ["--random"] }, { names: ["--random-fully"] }];
const TO_PORTS: Option = { names: ["--to-ports", "--to-port", "--to"], read: listOf(port, "-") };

export interface Target extends Extension {
  /** Matches each `TABLE CHAIN` in which the target is valid. Absent if it is valid everywhere. */
  readonly place?: RegExp;
}

export const TARGETS: Readonly<Record<string, Target>> = {
  ACCEPT: { options: [] },
  DROP: { options: [] },
  RETURN: { options: [] },
  REJECT: { options: [{ names: ["--reject-with"], read: rejection }], place: /^filter / },
  LOG: { options: [{ names: ["--log-prefix"], read: quotedText }] },
  MARK: {
    options: [
      { names: ["--set-xmark"], read: markParser((value, mask) => [value, mask]) },
      { names: ["--set-xmark", "--set-mark"], read: markParser((value, mask) => [value, value | mask]) },
      { names: ["--set-xmark", "--or-mark"], read: markParser((value) => [value, value]) },
      { names: ["--set-xmark", "--xor-mark"], read: markParser((value) => [value, 0]) },
    ],
    needsOption: true,
  },
  CT: { options: [{ names: ["--notrack"] }], needsOption: true, place: /^raw / },
  NOTRACK: { options: [], place: /^raw / },
  DNAT: {
    options: [{ names: ["--to-destination", "--to"], read: natAddress }],
    needsOption: true,
    place: /^nat (?!INPUT$|POSTROUTING$)/,
  },
  REDIRECT: { options: [TO_PORTS], place: /^nat (?!INPUT$|POSTROUTING$)/ },
  SNAT: {
    options: [{ names: ["--to-source", "--to"], read: natAddress }, ...RANDOM],
    needsOption: true,
    place: /^nat (?!PREROUTING$|OUTPUT$)/,
  },
  MASQUERADE: { options: [TO_PORTS, ...RANDOM], place: /^nat (?!PREROUTING$|INPUT$|OUTPUT$)/ },
};
