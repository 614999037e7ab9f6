// ip(8) and bridge(8) of iproute2 6.1, as on a node, and the ip of BusyBox 1.36 in a container. test/parity/packets and test/parity/commands compare them with the real ones.
import { entryFor, type Grammar, parseLine, type Line } from "../../../foundations/formats/grammar.ts";
import { fail, notSimulated } from "../../../foundations/posix/tool.ts";
import type { AppletCall, AppletResult } from "../processes/applet-call.ts";
import type { TaskContext } from "../processes/task.ts";
import { type IpCall, dispatch, spaceNamed, type IpVerbs, usageResult } from "./ip-command.ts";
import { BRIDGE_LINK, FDB } from "./bridge.ts";
import { ADDRESS } from "./ip-address.ts";
import { LINK } from "./ip-link.ts";
import { NEIGHBOR } from "./ip-neighbor.ts";
import { NETNS } from "./ip-netns.ts";
import { ROUTE } from "./ip-route.ts";
import { RULE } from "./ip-rule.ts";
import type { Dialect } from "./show-devices.ts";
import { siteOf } from "./tables.ts";
import { QDISC } from "./traffic-control.ts";
import { optionRows } from "../../../foundations/formats/usage-text.ts";

type Name = "ip" | "bridge" | "tc";

interface Tool {
  readonly flags: Grammar;
  readonly objects: Grammar;
  readonly verbs: Readonly<Record<string, IpVerbs>>;
}

/**
 * In the order in which an abbreviation is looked up. `*` allows abbreviations, `=` takes a value, and `!` marks what
 * is not simulated. Source: ip/ip.c, bridge/bridge.c, tc/tc.c.
 */
const TOOLS: Readonly<Record<Name, Tool>> = {
  ip: {
    flags: `!-loops*= -family*= -4 -6 !-0|-M|-B !-human-readable* !-iec* -stats*|-statistics* -details* !-resolve* -oneline* !-timestamp*|-tshort* !-Version* !-force*
      !-batch*= -brief* !-json* -pretty* !-rcvbuf*= -color* -netns*= ! -help* -Numeric* -all* -echo`,
    objects: `address* addrlabel* maddress* route* rule* neighbor*|neighbour* ntable*|ntbl* link* l2tp* fou* ila* macsec* tunnel*|tunl* tuntap*|tap* token*
      tcpmetrics*|tcp_metrics* monitor* xfrm* mroute* mrule* netns* netconf* vrf* sr* nexthop* mptcp* ioam* amt help* stats*`,
    verbs: { address: ADDRESS, route: ROUTE, rule: RULE, neighbor: NEIGHBOR, link: LINK, netns: NETNS },
  },
  bridge: {
    flags:
      "!-help* !-Version* !-stats*|-statistics* -details* !-oneline* !-timestamp* !-family*= !-4|-6 -netns*= -color* ! -compressvlans* -force* -json* -pretty* -batch*=",
    objects: "link* fdb* mdb* vlan* vni* monitor* help*",
    verbs: { link: BRIDGE_LINK, fdb: FDB },
  },
  tc: {
    flags:
      "!-stats*|-statistics* !-details* !-raw* !-pretty* !-graph* !-Version* !-iec* !-help* !-force* !-batch*= -netns*= -color* ! -Numeric* -names*|-nm -cf|-conf*= -timestamp* -tshort* -json* -oneline* -brief*",
    objects: "qdisc* class* filter* chain* actions* monitor* exec* help*",
    verbs: { qdisc: QDISC },
  },
};

const FAMILIES: Readonly<Record<string, 4 | 6>> = { "-4": 4, "-6": 6, inet: 4, inet6: 6 };

export function ip(call: AppletCall, context: TaskContext, dialect: Dialect, program: Name = "ip"): AppletResult {
  const tool = TOOLS[program];
  const outer = siteOf(context);
  if (outer === undefined) return notSimulated(program, "a network in this place");
  const [, ...args] = call.words;
  const normalized = args.map((word) => word.replace(/^-(?=-.)/, "").replace(/^(-c\w*)=(?:always|auto|never)$/, "$1"));
  const flags = parseLine(tool.flags, normalized, { syntax: "words", stopsAtOperand: true });
  const { refusal, operands, value, given } = flags;
  const [object, ...words] = args.slice(args.length - operands.length);
  if (refusal !== undefined || object === undefined || object === "help") return helpOrProblem(program, flags);
  const command = entryFor(tool.objects, object)?.name;
  if (command === undefined) return fail(`Object "${object}" is unknown, try "${program} help".`);
  const verbs = tool.verbs[command];
  const name = value("-netns");
  const family = given.map(([flag, text]) => FAMILIES[flag] ?? FAMILIES[text]).findLast(Boolean);
  const space = name === undefined ? outer.space : spaceNamed(outer, name);
  if (space === undefined) return fail(`Cannot open network namespace "${name}": No such file or directory`, 255);
  const ipCall: IpCall = {
    program,
    site: { ...outer, space },
    context,
    dialect,
    flags,
    family,
    command,
    words,
    stdin: () => call.stdin,
  };
  const unsupported = unsimulatedFlag(ipCall);
  return verbs === undefined || unsupported !== undefined
    ? notSimulated(
        program,
        [unsupported ?? [], command].flat().join(" "),
        program === "tc" ? { instead: "use tc qdisc show" } : {},
      )
    : dispatch(ipCall, verbs);
}

function helpOrProblem(program: Name, { refusal, operands }: Line): AppletResult {
  const { flags, verbs } = TOOLS[program];
  // `ip -h` is short for -human-readable, but without an object it prints the usage too.
  if (refusal === undefined || ("-help".startsWith(refusal.word) && operands.length === 0)) {
    const options = optionRows({ grammar: flags, syntax: "words" });
    return usageResult(program, {
      usage: [`${program} [OPTION]... SUBCOMMAND`],
      subcommands: Object.keys(verbs),
      options,
    });
  }
  if (refusal.kind !== "unknown") return notSimulated(program, refusal.word);
  return fail(`Option "${refusal.word}" is unknown, try "${program} ${program === "bridge" ? "" : "-"}help".`, 255);
}

/** Most flags are simulated only for links and addresses. */
function unsimulatedFlag({ flags, family, dialect, command }: IpCall): string | undefined {
  const isDevice = ["link", "address"].includes(command);
  if (family === undefined && flags.has("-family")) return "-family";
  if (family === 6 && !isDevice) return "-6";
  if (flags.has("-brief") && command === "neighbor") return "-brief";
  return isDevice && dialect !== "busybox" ? undefined : ["-details", "-stats"].find(flags.has);
}
