/** Traces a connection through a node's iptables rules, as the kernel evaluates them. */

interface Rule {
  readonly chain: string;
  readonly text: string;
  readonly target: string;
}

interface ChainPath {
  /** The chains, in the order in which the packet enters them. */
  readonly chains: readonly string[];
  /** The packet's destination address after DNAT. */
  readonly destination: string;
}

/** Returns the probability that the rule matches a packet that reaches it. The default is 1. */
export function probabilityOf({ text }: Rule): number {
  return Number(/--probability (\S+)/.exec(text)?.[1] ?? 1);
}

/** Returns the rules that distribute the `shop` Service's connections among its endpoints. */
export function balancingRules(rules: readonly Rule[]): readonly Rule[] {
  return rules.filter(
    ({ chain, target }) => chain.startsWith("KUBE-SVC-") && target.startsWith("KUBE-SEP-") && isShopChain(chain, rules),
  );
}

function isShopChain(chain: string, rules: readonly Rule[]): boolean {
  return rules.some(({ target, text }) => target === chain && text.includes("default/shop"));
}

/**
 * Traces a new connection. Each rule with a probability consumes the next random draw, and matches if the draw is
 * lower.
 */
export function traceConnection(rules: readonly Rule[], draws: readonly number[]): ChainPath {
  const [serviceChain] = balancingRules(rules).map(({ chain }) => chain);
  const remainingDraws = [...draws];
  const chosen = balancingRules(rules).find(
    (rule) => probabilityOf(rule) === 1 || (remainingDraws.shift() ?? 1) < probabilityOf(rule),
  );
  const dnatRule = rules.find(({ chain, target }) => chain === chosen?.target && target === "DNAT");
  const dispatchChain = rules.find(({ target }) => target === serviceChain)?.chain ?? "";
  const builtInChain = rules.find(({ target }) => target === dispatchChain)?.chain ?? "";
  return {
    chains: [builtInChain, dispatchChain, serviceChain ?? "", chosen?.target ?? ""],
    destination: /--to-destination ([\d.]+)/.exec(dnatRule?.text ?? "")?.[1] ?? "",
  };
}

/** The rules in the output of `iptables-save`. */
export function rulesIn(saved: string): readonly Rule[] {
  return saved
    .split("\n")
    .filter((line) => line.startsWith("-A "))
    .map((text) => ({ text, chain: text.split(" ")[1] ?? "", target: / -j (\S+)/.exec(text)?.[1] ?? "" }));
}
