// The traversal of iptables chains. After Linux net/ipv4/netfilter/ip_tables.c, ipt_do_table.
import { connectionOf, type Found, type Passage, statesOf } from "./passage.ts";
import { fits, type Rule, rulesOf, type Subject } from "./rule.ts";
import { chooseAddress, reject } from "./targets.ts";
import { chosen, hit, put, spaceIn, type Travel } from "./travel.ts";

interface Place {
  readonly space: string;
  readonly table: string;
  readonly chain: string;
}

/** The key of a rule's counters. Identical rules of one chain are numbered. */
export function hitKey(chain: string, rules: readonly string[], index: number): string {
  const text = rules[index] ?? "";
  const twins = rules.indexOf(text) === index ? 0 : rules.slice(0, index).filter((one) => one === text).length;
  return `${chain} ${twins} ${text}`;
}

/** Goes through a chain, rule by rule, until one gives a verdict. */
export function walk(travel: Travel, place: Place, before: Passage): Found {
  const { space, table, chain: name } = place;
  const key = `${table} ${name}`;
  const chain = spaceIn(travel, space).chains[key];
  if (chain === undefined) return { passage: before };
  let subject = subjectOf(travel, place, before);
  for (const [index, rule] of rulesOf(chain).entries()) {
    if (!fits(rule, subject)) continue;
    const { passage } = subject;
    hit(travel, space, hitKey(key, chain.rules, index), passage.packet.lengthBytes);
    if (rule.remembers !== undefined)
      put(travel, { space, table: "recent" }, { [`${rule.remembers} ${passage.packet.source}`]: travel.now });
    if (rule.target === "RETURN") break;
    const found = apply(travel, place, rule, passage);
    if (found.verdict !== undefined) {
      const chains = found.chains === undefined ? name : `${name} > ${found.chains}`;
      const isolates = chain.isolates === undefined ? {} : { isolates: chain.isolates };
      return { row: `-A ${name} ${rule.text}`, ...isolates, ...found, chains };
    }
    if (found.passage !== passage) subject = subjectOf(travel, place, found.passage);
    if (rule.isGoto) break;
  }
  const { passage } = subject;
  if (chain.policy !== undefined) hit(travel, space, key, passage.packet.lengthBytes);
  return chain.policy === "DROP" ? { passage, verdict: "DROP", row: `-P ${name} DROP`, chains: name } : { passage };
}

function subjectOf(travel: Travel, { space, table, chain }: Place, passage: Passage): Subject {
  const { trial, now } = travel;
  const { source } = passage.packet;
  return {
    passage,
    space: spaceIn(travel, space),
    states: () => statesOf(travel, space, passage),
    original: () => passage.tracked && connectionOf(travel, space, passage.tracked).original,
    seenSeconds: (list) =>
      (now - (spaceIn(travel, space).recent[`${list} ${source}`] ?? Number.NEGATIVE_INFINITY)) / 1000,
    turnOf: (text) => {
      const key = `${table} ${chain} nth ${text}`;
      hit(travel, space, key, 0);
      return (spaceIn(travel, space).hits[key]?.packets ?? 1) - 1;
    },
    // kube-proxy names the endpoint in the comment of the rule that selects it.
    isPicked: (probability, text) =>
      trial !== undefined && text.includes(" -> ")
        ? text.includes(` -> ${trial.endpoint}"`)
        : chosen(travel) / 0x1_0000_0000 < probability,
  };
}

function apply(travel: Travel, place: Place, { target, options }: Rule, passage: Passage): Found {
  const { space } = place;
  switch (target) {
    case "ACCEPT":
    case "DROP":
      return { passage, verdict: target };
    case "REJECT":
      reject(travel, space, passage.packet, options["--reject-with"]);
      return { passage, verdict: "DROP" };
    case "MARK":
      return { passage: { ...passage, mark: marked(passage.mark, options) } };
    case "CONNMARK":
      return { passage: markConnection(travel, space, passage, options) };
    case "DNAT":
    case "SNAT":
    case "MASQUERADE":
    case "REDIRECT":
      return { passage, verdict: chooseAddress(travel, space, passage, { target, options }) ? "ACCEPT" : "DROP" };
    case "CT":
    case "NOTRACK":
      return { passage: { ...passage, isUntracked: true } };
    case "LOG":
    case undefined:
      return { passage };
    default:
      return walk(travel, { ...place, chain: target }, passage);
  }
}

/** Source: iptables-extensions(8), CONNMARK: it changes the connection's mark, or copies that to the packet. */
function markConnection(travel: Travel, space: string, passage: Passage, options: Rule["options"]): Passage {
  const { tracked } = passage;
  if (tracked === undefined) return passage;
  const connection = connectionOf(travel, space, tracked);
  const { mark = 0 } = connection;
  if (options["--restore-mark"] !== undefined) {
    const kept = passage.mark & ~Number(options["--nfmask"]);
    return { ...passage, mark: (kept ^ (mark & Number(options["--ctmask"]))) >>> 0 };
  }
  put(travel, { space, table: "connections" }, { [tracked.key]: { ...connection, mark: marked(mark, options) } });
  return passage;
}

/** Source: iptables-extensions(8), MARK: `--set-xmark value/mask` clears the bits of the mask and flips those of the value. */
function marked(mark: number, options: Rule["options"]): number {
  const [value = 0, mask = 0xffff_ffff] = (options["--set-xmark"] ?? options["--set-mark"] ?? "0")
    .split("/")
    .map(Number);
  return ((mark & ~mask) ^ value) >>> 0;
}
