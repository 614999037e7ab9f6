// The table that `iptables -L` prints. After iptables 1.8.9 xshared.c and the print functions of its extensions.
import type { Chain, Hits } from "../../../network/stack/fabric.ts";
import { tokenizeRule } from "../../../network/stack/rule.ts";
import { PROTOCOLS, SERVICES, TCP_FLAGS } from "./iptables-options.ts";

export interface IptablesListFormat {
  readonly isNumeric: boolean;
  readonly isVerbose: boolean;
  readonly isExact: boolean;
  readonly hasLineNumbers: boolean;
}

export interface ChainListing {
  readonly name: string;
  readonly chain: Chain;
  readonly references: number;
  /** The counters of a rule; without an index, those of the policy. */
  readonly hitsOf: (index?: number) => Hits;
}

export function chainLines(
  { name, chain, references, hitsOf }: ChainListing,
  format: IptablesListFormat,
): readonly string[] {
  const { isVerbose, isExact, hasLineNumbers } = format;
  const { packets, bytes } = hitsOf();
  const policyCounters = isVerbose
    ? ` ${formatCount(packets, isExact)} packets, ${formatCount(bytes, isExact)} bytes`
    : "";
  const counters = (first: string, second: string): string =>
    isVerbose ? `${first.padStart(isExact ? 8 : 5)} ${second.padStart(isExact ? 8 : 5)} ` : "";
  const number = (text: string): string => (hasLineNumbers ? `${text.padEnd(4)} ` : "");
  const head = `${counters("pkts", isExact ? "     bytes" : "bytes")}target     prot opt ${isVerbose ? "in     out     " : ""}`;
  return [
    `Chain ${name} (${chain.policy === undefined ? `${references} references` : `policy ${chain.policy}${policyCounters}`})`,
    `${number("num")}${head}source               destination         `,
    ...chain.rules.map((rule, index) => {
      const hits = hitsOf(index);
      return (
        number(String(index + 1)) +
        counters(formatCount(hits.packets, isExact), formatCount(hits.bytes, isExact)) +
        ruleLine(rule, format)
      );
    }),
  ];
}

function formatCount(count: number, isExact: boolean): string {
  if (isExact || count <= 99_999) return String(count);
  return count < 9_999_500 ? `${Math.floor(count / 1000 + 0.5)}K` : `${Math.floor(count / 1_000_000 + 0.5)}M`;
}

interface RuleOption {
  readonly name: string;
  /** `!` or nothing. */
  readonly not: string;
  readonly value: string;
}

/** A rule's options, each with its arguments. */
function optionsIn(rule: string): readonly RuleOption[] {
  const options: { name: string; not: string; value: string }[] = [];
  const words = tokenizeRule(rule);
  for (const [index, word] of words.entries()) {
    const last = options.at(-1);
    const isText = last?.value === "" && ["--comment", "--log-prefix"].includes(last.name);
    if (word.startsWith("-") && !isText)
      options.push({ name: word, not: words[index - 1] === "!" ? "!" : "", value: "" });
    else if (last !== undefined && (word !== "!" || isText)) last.value += last.value === "" ? word : ` ${word}`;
  }
  return options;
}

function ruleLine(rule: string, { isNumeric, isVerbose }: IptablesListFormat): string {
  const options = optionsIn(rule);
  const find = (name: string): RuleOption | undefined => options.find((option) => option.name === name);
  const column = (name: string, width: number, show: (value: string | undefined) => string): string =>
    `${find(name)?.not === "!" ? "!" : " "}${show(find(name)?.value).padEnd(width)}`;
  const address = (value: string | undefined): string =>
    value?.replace(/\/32$/, "") ?? (isNumeric ? "0.0.0.0/0" : "anywhere");
  const device = (value: string | undefined): string => value ?? (isNumeric ? "*" : "any");
  const target = (find("-j") ?? find("-g"))?.value ?? "";
  return [
    `${target.padEnd(9)} `,
    column("-p", 5, (value = "all") => (isNumeric ? String(PROTOCOLS[value] ?? value) : value)),
    "-- ",
    isVerbose ? `${column("-i", 6, device)}${column("-o", 6, device)} ` : "",
    `${column("-s", 19, address)} ${column("-d", 19, address)} `,
    find("-g") === undefined ? "" : "[goto] ",
    ...options.map((option) =>
      target === "MASQUERADE" && option.name === "--to-ports"
        ? ` masq ports: ${option.value}`
        : formatOption(option, isNumeric),
    ),
  ].join("");
}

function ports(label: string): (option: RuleOption, isNumeric: boolean) => string {
  return ({ not, value }, isNumeric) =>
    ` ${label}${value.includes(":") ? "s" : ""}:${not}${portNames(value, isNumeric)}`;
}

function portNames(value: string, isNumeric: boolean): string {
  return isNumeric
    ? value
    : value.replaceAll(/\d+/g, (port) => Object.keys(SERVICES).find((name) => String(SERVICES[name]) === port) ?? port);
}

function negationPrefix(not: string): string {
  return not === "" ? "" : "! ";
}

const ICMP_NAMES: Readonly<Record<string, string>> = {
  "0": "echo-reply",
  "8": "echo-request",
  "11": "time-exceeded",
  "3/4": "fragmentation-needed",
};

function flagBits(list: string): string {
  const bits = TCP_FLAGS.reduce((sum, flag, bit) => (list.includes(flag) ? sum + (1 << bit) : sum), 0);
  return `0x${bits.toString(16).toUpperCase().padStart(2, "0")}`;
}

function markChange(value: string): string {
  const [mark, mask = ""] = value.split("/");
  if (mask === mark) return `or ${mark}`;
  if (mask === "0x0") return `xor ${mark}`;
  return mask === "0xffffffff" ? `set ${mark}` : `xset ${value}`;
}

/** How each option is printed; a function of its value and of `!`. */
const DETAILS: Readonly<Record<string, (option: RuleOption, isNumeric: boolean) => string>> = {
  "-m": ({ value }) =>
    ({
      tcp: " tcp",
      udp: " udp",
      multiport: " multiport",
      addrtype: " ADDRTYPE match",
      statistic: " statistic",
      recent: " recent:",
    })[value] ?? "",
  "-j": ({ value }) =>
    ({ LOG: " LOG flags 0 level 4", CT: " CT", NOTRACK: " NOTRACK", MARK: " MARK", CONNMARK: " CONNMARK" })[value] ??
    "",
  "--sport": ports("spt"),
  "--dport": ports("dpt"),
  "--tcp-flags": ({ not, value }, isNumeric) =>
    ` flags:${not}${value
      .split(" ")
      .map((list) => (isNumeric ? flagBits(list) : list))
      .join("/")}`,
  "--icmp-type": ({ not, value }, isNumeric) =>
    isNumeric || ICMP_NAMES[value] === undefined
      ? ` icmp${not === "" ? "" : " !"}type ${value.replace("any", "255").replace("/", " code ")}`
      : ` icmp ${not}${ICMP_NAMES[value]}`,
  "--comment": ({ value }) => ` /* ${value.replaceAll(/\\(.)/g, "$1")} */`,
  "--mark": ({ not, value }) => ` mark match ${negationPrefix(not)}${value}`,
  "--src-type": ({ not, value }) => ` src-type ${not}${value}`,
  "--dst-type": ({ not, value }) => ` dst-type ${not}${value}`,
  "--src-range": ({ not, value }) => ` source IP range ${negationPrefix(not)}${value}`,
  "--dst-range": ({ not, value }) => ` destination IP range ${negationPrefix(not)}${value}`,
  "--nfacct-name": ({ value }) => ` nfacct-name  ${value}`,
  "--log-prefix": ({ value }) => ` prefix "${value}"`,
  "--to-destination": ({ value }) => ` to:${value}`,
  "--to-source": ({ value }) => ` to:${value}`,
  "--to-ports": ({ value }) => ` redir ports ${value}`,
  "--set-xmark": ({ value }) => ` ${markChange(value)}`,
  "--limit-iface-in": () => " limit-in",
  "--restore-mark": () => " restore",
  // The two masks are equal in all simulated rules, and are then printed once.
  "--nfmask": ({ value }) => ` mask ${value}`,
  "--ctmask": () => "",
  "--packet": ({ value }) => (value === "0" ? "" : ` packet ${value}`),
  "--rcheck": () => " CHECK",
  "--set": () => " SET",
  "--seconds": ({ value }) => ` seconds: ${value}`,
  "--name": ({ value }) => ` name: ${value}`,
  "--mask": ({ value }) => ` side: source mask: ${value}`,
  "--rsource": () => "",
};

/** Any other long option is printed with its name. */
function formatOption(option: RuleOption, isNumeric: boolean): string {
  const { name, not, value } = option;
  const plain = name.startsWith("--")
    ? ` ${negationPrefix(not)}${name.slice(2)} ${name.endsWith("ports") ? portNames(value, isNumeric) : value}`.trimEnd()
    : "";
  return DETAILS[name]?.(option, isNumeric) ?? plain;
}
