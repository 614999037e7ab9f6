// `ip rule`: the rules that select a routing table. After iproute2 ip/iprule.c.
import { type RoutingRule, withRows } from "../../network/fabric.ts";
import { MAIN_PRIORITY, ruleText } from "../../network/routing.ts";
import { joinLines, type Printed, say } from "../../posix/tool.ts";
import { type Asked, keywordsIn, prefixIn, settle, tablesOf, unsimulated, type Verbs } from "./asked.ts";
import { tableIn } from "./ip-route-words.ts";

export const RULE: Verbs = {
  grammar: "show*|list*|lst* add* delete* flush* save* restore*",
  run: { show: withSelector(show), add: withSelector(add), delete: withSelector(remove) },
};

const KEYWORDS = "from= to= priority*|preference*|order*= fwmark= table*|lookup= iif|dev=";

const DEFAULTS: readonly RoutingRule[] = [
  { priority: 0, table: "local" },
  { priority: MAIN_PRIORITY, table: "main" },
  { priority: MAIN_PRIORITY + 1, table: "default" },
];

interface Selector {
  readonly given: Partial<RoutingRule>;
  readonly fits: (rule: RoutingRule) => boolean;
  readonly rules: readonly RoutingRule[];
}

function withSelector(run: (asked: Asked, selector: Selector) => Printed): (asked: Asked) => Printed {
  return (asked) => {
    const line = keywordsIn(asked, KEYWORDS);
    if ("code" in line) return line;
    let given: Partial<RoutingRule> = {};
    for (const [keyword, value] of line.given) {
      const part = partOf(asked, keyword, value);
      if ("code" in part) return part;
      given = { ...given, ...part };
    }
    const fits = (one: RoutingRule): boolean =>
      Object.entries(given).every(([key, value]) => one[key as keyof RoutingRule] === value);
    return run(asked, { given, fits, rules: Object.values(tablesOf(asked).own.routingRules) });
  };
}

function partOf(asked: Asked, keyword: string, value: string): Partial<RoutingRule> | Printed {
  if (keyword === "from" || keyword === "to") {
    const range = prefixIn(asked, value);
    return "code" in range ? range : range.prefixLength === 0 ? {} : { [keyword]: `${range.ip}/${range.prefixLength}` };
  }
  if (keyword === "table") {
    const table = tableIn(asked, value);
    return typeof table === "string" ? { table } : table;
  }
  if (keyword === "iif") return { input: value };
  const masked = /^(\d+|0x[\da-f]+)\/(\d+|0x[\da-f]+)$/.exec(value);
  if (keyword === "fwmark" && masked !== null) return { mark: Number(masked[1]), markMask: Number(masked[2]) };
  return /^(?:\d+|0x[\da-f]+)$/.test(value)
    ? { [keyword === "fwmark" ? "mark" : keyword]: Number(value) }
    : unsimulated(asked, `${keyword} ${value}`);
}

function change(asked: Asked, rule: RoutingRule, row: RoutingRule | undefined): Printed {
  const { fabric, space } = tablesOf(asked);
  return settle(asked, withRows(fabric, space, { table: "routingRules", rows: { [ruleText(rule)]: row } }));
}

function show(_: Asked, { fits, rules }: Selector): Printed {
  const sorted = [...DEFAULTS, ...rules].toSorted((one, other) => one.priority - other.priority);
  return say(joinLines(sorted.filter(fits).map(ruleText)));
}

function remove(asked: Asked, { fits, rules }: Selector): Printed {
  const found = rules.find(fits);
  if (found !== undefined) return change(asked, found, undefined);
  return DEFAULTS.some(fits)
    ? unsimulated(asked, "a default rule")
    : settle(asked, { refusal: "RTNETLINK answers: No such file or directory" });
}

function add(asked: Asked, { given, rules }: Selector): Printed {
  // Without a priority a rule comes before all but the first.
  const added = {
    priority: Math.min(MAIN_PRIORITY, ...rules.map(({ priority }) => priority)) - 1,
    table: "main",
    ...given,
  };
  return rules.some((one) => ruleText(one) === ruleText(added))
    ? settle(asked, { refusal: "RTNETLINK answers: File exists" })
    : change(asked, added, added);
}
