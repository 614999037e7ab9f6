// The commands and outputs from which several drawings make their clues.
import { type Clue, wordPattern } from "./sight.ts";

/** The names by which kubectl knows each resource. */
const RESOURCES = {
  budgets: "poddisruptionbudgets?|pdb",
  claims: "persistentvolumeclaims?|pvc",
  deployments: "deployments?|deploy|all",
  endpoints: "endpoints|endpointslices?|ep",
  events: "events?|ev",
  networkpolicies: "networkpolicy|networkpolicies|netpol",
  nodes: "nodes?|no",
  pods: "pods?|po|all",
  replicasets: "replicasets?|rs|all",
  roles: "(?:cluster)?role(?:binding)?s?",
  routers: "ingress|ingresses|ing|httproutes?",
  services: "services?|svc|all",
  statefulsets: "statefulsets?|sts|all",
  volumes: "persistentvolumes?|pv",
} as const;

const ANY_COMMAND = /\S/;

/** `kubectl get` or `kubectl describe` of one of the resources, in any format, or `kubectl events`. */
export function reading(...resources: readonly (keyof typeof RESOURCES)[]): RegExp {
  const names = resources.map((resource) => RESOURCES[resource]).join("|");
  const ownVerb = resources.includes("events") ? String.raw`|\sevents\b` : "";
  return new RegExp(String.raw`\b(?:get|describe)\b[^|;&]*[\s,/](?:${names})(?![\w-])${ownVerb}`, "i");
}

/** A command that has all of these, in any order. */
export function allOf(...parts: readonly (string | RegExp)[]): RegExp {
  const sources = parts.map((part) => (typeof part === "string" ? wordPattern(part) : part).source);
  return new RegExp(`^${sources.map((source) => `(?=[^]*(?:${source}))`).join("")}`, "i");
}

/** The clue, for a thing that either the command or its output names. */
export function about(name: string, clue: Clue): readonly Clue[] {
  return [
    { ...clue, command: allOf(clue.command, name) },
    { ...clue, shows: [name, ...(clue.shows ?? [])] },
  ];
}

const QUOTED_WORDS_MAX = 12;

/** An output with the words of a message, which a drawing may have shortened. Its times and numbers may differ. */
export function quoting(message: string): Clue {
  return { command: ANY_COMMAND, shows: message.match(/\b[a-z_]+\b/gi)?.slice(0, QUOTED_WORDS_MAX) ?? [message] };
}

/** An output with all of these, whatever the command. */
export function printed(...shows: readonly (string | RegExp)[]): Clue {
  return { command: ANY_COMMAND, shows };
}

/** The whole spec of a workload or its Pods, which also shows what they lack. */
export function specOf(app: string): Clue {
  return { command: reading("pods", "deployments", "statefulsets"), shows: [app, /containers"?:/i] };
}

export const POLICY_RULES: Clue = { command: reading("networkpolicies"), shows: [/ingress|egress|No resources/i] };

/** A hint that has these words, which are the same in every language. */
export function hinted(...shows: readonly string[]): Clue {
  return { command: /^$/, shows };
}

/** A label or a selector, given as `key=value`, as a table, YAML or JSON prints it. */
export function pairPattern(pair: string): RegExp {
  return new RegExp(wordPattern(pair).source.replace("=", '"?[=:] ?"?'));
}

export function namespaceFlag(namespace = "default"): string {
  return namespace === "default" ? "" : ` -n ${namespace}`;
}
