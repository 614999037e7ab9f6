// The Pods, namespaces and addresses that the learner's NetworkPolicies could treat differently, read from the policies themselves.
import { objectsIn, type PolicyPeer, type World } from "@workbook/engine";
import { firstOf } from "./connections.ts";
import { type Condition, evaluateCondition, valuesAt } from "../goals.ts";
import { sampleAddresses, ANYWHERE } from "./ranges.ts";
import { type Fact, phrase } from "../../model/phrase.ts";
import { describePorts, forPairs } from "./policies.ts";

type Labels = Readonly<Record<string, string>>;
type PeerSets = readonly [from: readonly PolicyPeer[], to: readonly PolicyPeer[]];

interface Peers {
  /** The existing namespaces, those that a policy names, and a new one. */
  readonly namespaces: readonly string[];
  /** Pods with these labels, and with one more that a policy mentions. */
  readonly pods: (namespace: string, labels?: Labels) => readonly PolicyPeer[];
  /** The same, without the Pods that have this label. */
  readonly podsWithout: (namespace: string, key: string, value: string) => readonly PolicyPeer[];
  /** Addresses outside the Pod network and outside these ranges. */
  readonly addresses: (...except: readonly string[]) => readonly string[];
}

const NAMESPACE_NAME_LABEL = "kubernetes.io/metadata.name";

function policiesIn(world: World): readonly unknown[] {
  return objectsIn(world, { group: "networking.k8s.io", plural: "networkpolicies" });
}

/** A condition of `policies.ts`, or `unrestricted`, for peers that depend on the answer. */
export function forPeers(
  reason: string,
  condition: (reason: string, ends: PeerSets) => Condition,
  ends: (peers: Peers) => PeerSets,
): Condition {
  const inWorld = (world: World): Fact | undefined => evaluateCondition(condition(reason, ends(peersIn(world))), world);
  return { reason, inWorld };
}

/** Every TCP and UDP port is open from every source to every destination. */
export function unrestricted(reason: string, ends: PeerSets): Condition {
  return forPairs(reason, ends, (open) =>
    firstOf(["TCP", "UDP"] as const, (protocol) => {
      const ranges = open.filter((range) => range.protocol === protocol);
      const blocked = [1, ...ranges.map(({ last }) => last + 1)].find(
        (port) => port <= 65_535 && !ranges.some(({ first, last }) => first <= port && port <= last),
      );
      if (blocked === undefined) return undefined;
      const first = ranges.length === 0 ? 0 : blocked;
      const last = ranges.length === 0 ? 65_535 : blocked;
      return phrase("traffic-blocked", { ports: describePorts({ protocol, first, last }) });
    }),
  );
}

/** The values of a field in the peers of all rules. */
function peerFieldValues(world: World, field: string): readonly unknown[] {
  return ["ingress.*.from", "egress.*.to"].flatMap((peers) =>
    valuesAt(policiesIn(world), `*.spec.${peers}.*.${field}`),
  );
}

function podLabelsIn(world: World): readonly Labels[] {
  return labelSetsOf([...valuesAt(policiesIn(world), "*.spec.podSelector"), ...peerFieldValues(world, "podSelector")]);
}

function namespacesNamedIn(world: World): readonly string[] {
  return labelSetsOf(peerFieldValues(world, "namespaceSelector")).flatMap(
    (labels) => labels[NAMESPACE_NAME_LABEL] ?? [],
  );
}

/** The blocks of all `ipBlock` peers, with their exceptions. */
export function blocksInPolicies(world: World): readonly string[] {
  return [...peerFieldValues(world, "ipBlock.cidr"), ...peerFieldValues(world, "ipBlock.except.*")].map(String);
}

/** Pods with every set of labels and in every namespace that the policies name, and with some that they do not. */
export function podsInPolicies(world: World): readonly Exclude<PolicyPeer, string>[] {
  const sets: readonly Labels[] = [{}, { app: "unseen" }, ...podLabelsIn(world)];
  return [...new Set(["default", "other-team", ...namespacesNamedIn(world)])].flatMap((namespace) =>
    sets.map((labels) => ({ namespace, labels })),
  );
}

/** In every namespace, a Pod for each set of labels that the policies tell apart. */
export function everyPod(world: World): readonly PolicyPeer[] {
  const { namespaces, pods } = peersIn(world);
  return namespaces.flatMap((namespace) => pods(namespace));
}

function peersIn(world: World): Peers {
  const mentioned = podLabelsIn(world);
  const existing = objectsIn(world, { plural: "namespaces" }).map(({ metadata }) => metadata.name);
  const podsWith = (namespace: string, labels: Labels): readonly Exclude<PolicyPeer, string>[] => {
    // The first spread fixes the order of the keys, and the last makes the values of `labels` win.
    const sets = [{}, ...mentioned].map((more) => ({ ...labels, ...more, ...labels }));
    return [...new Map(sets.map((set) => [JSON.stringify(set), { namespace, labels: set }])).values()];
  };
  return {
    namespaces: [...new Set([...existing, ...namespacesNamedIn(world), "other"])],
    pods: (namespace, labels = {}) => podsWith(namespace, labels),
    podsWithout: (namespace, key, value) => podsWith(namespace, {}).filter(({ labels }) => labels[key] !== value),
    addresses: (...except) =>
      sampleAddresses(ANYWHERE, [JSON.stringify(peerFieldValues(world, "ipBlock"))], ["10.244.0.0/16", ...except]),
  };
}

/**
 * Returns label sets that exercise the selectors: each `matchLabels`, alone and combined with the selector's
 * expressions, and each key with its listed values and with an unlisted one.
 */
function labelSetsOf(selectors: readonly unknown[]): readonly Labels[] {
  const exact = valuesAt(selectors, "*.matchLabels") as readonly Labels[];
  const expressions = valuesAt(selectors, "*.matchExpressions.*") as readonly {
    readonly key: string;
    readonly values?: readonly string[];
  }[];
  const keys = [...expressions, ...exact.flatMap(Object.keys).map((key) => ({ key, values: [] }))];
  const combined = selectors.flatMap((selector) =>
    valuesAt(selector, "matchLabels").flatMap((labels) =>
      labelSetsOf([{ matchExpressions: valuesAt(selector, "matchExpressions.*") }]).map((more) => ({
        ...more,
        ...(labels as Labels),
      })),
    ),
  );
  return [
    ...exact,
    ...combined,
    ...keys.flatMap(({ key, values = [] }) => [...values, "other"].map((value) => ({ [key]: value }))),
  ];
}
