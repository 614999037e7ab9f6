// Conditions that send real packets. An endpoint is a Pod (`default/web`), a node (`worker-1`), a network namespace of
// a node (`worker-1:far`), or, as a destination, any address or name.
import { objectAt, type World } from "@workbook/engine";
import { truncateMiddle } from "../truncate.ts";
import { exec, fork } from "../fork.ts";
import { type Condition, valuesAt } from "../goals.ts";
import { type Fact, phrase } from "../../model/phrase.ts";

/**
 * Tests connections in a fork of the cluster. `opens` and `fails` return the problem, or undefined if the connection
 * behaves as expected.
 */
export interface ConnectionTrial {
  /** Runs a command line and returns its stdout. */
  readonly run: (line: string) => string;
  readonly addressOf: (endpoint: string) => string;
  readonly opens: (from: string, to: string, port: number) => Fact | undefined;
  readonly fails: (from: string, to: string, port: number) => Fact | undefined;
  /** The body of an HTTP response; empty if there is none. */
  readonly fetch: (from: string, to: string, port?: number) => string;
  readonly succeeds: (from: string, command: string) => boolean;
}

type ProblemFinder = (trial: ConnectionTrial) => Fact | undefined;

/** Makes conditions that each get a fork of their own, in which these lines have run. They usually start Pods that the learner has not seen. */
export function trialsAfter(...lines: readonly string[]): (reason: string, find: ProblemFinder) => Condition {
  const steps = lines.map((command) => ({ command }));
  return (reason, find) => ({ reason, inWorld: (world) => find(startTrial(fork(world, steps).world)) });
}

const ERROR_LENGTH_MAX = 160;

function startTrial(start: World): ConnectionTrial {
  let world = start;
  const execute = (line: string): { readonly stdout: string; readonly stderr: string; readonly exitCode: number } => {
    const result = exec(world, line);
    world = result.world;
    return result;
  };
  const succeeds = (from: string, command: string): boolean => execute(commandAt(from, command)).exitCode === 0;
  const expectConnection = (mustOpen: boolean) => (from: string, to: string, port: number) => {
    const { exitCode, stderr } = execute(commandAt(from, `nc -zv -w 1 ${addressOf(world, to)} ${port}`));
    const facts = { from: endpointName(from), to: endpointName(to), port };
    if (exitCode === 0) return mustOpen ? undefined : phrase("can-connect", facts);
    // Any other error means that nc did not run, which says nothing about the connection.
    if (!/^nc: (?!.*not simulated)/m.test(stderr))
      return phrase("cannot-try-connection", { ...facts, error: truncateMiddle(stderr.trim(), ERROR_LENGTH_MAX) });
    return mustOpen ? phrase("cannot-connect", facts) : undefined;
  };
  return {
    run: (line) => execute(line).stdout.trim(),
    addressOf: (endpoint) => addressOf(world, endpoint),
    succeeds,
    opens: expectConnection(true),
    fails: expectConnection(false),
    fetch: (from, to, port = 80) =>
      execute(commandAt(from, `curl -s -m 1 ${addressOf(world, to)}:${port}`)).stdout.trim(),
  };
}

export function addressOf(world: World, endpoint: string): string {
  const [namespace, name] = endpoint.split("/");
  if (name === undefined) return endpoint;
  return String(valuesAt(objectAt(world, { plural: "pods", namespace, name }), "status.podIP")[0] ?? "0.0.0.0");
}

/** Returns the command line that runs a command at an endpoint. */
export function commandAt(endpoint: string, command: string): string {
  const [namespace, pod] = endpoint.split("/");
  if (pod !== undefined) return `kubectl exec -n ${namespace} ${pod} -- ${command}`;
  const [node, netns] = endpoint.split(":");
  return netns === undefined ? `ssh ${node} ${command}` : `ssh ${node} ip netns exec ${netns} ${command}`;
}

/** Returns the name of an endpoint for use in messages. */
export function endpointName(endpoint: string): Fact {
  const [node, netns] = endpoint.split(":");
  return netns === undefined ? endpoint.replace(/^default\//, "") : phrase("another-pod-of", { node });
}

/** The first problem among several cases. */
export function firstOf<Case, Found>(
  cases: readonly Case[],
  find: (testCase: Case) => Found | undefined,
): Found | undefined {
  for (const testCase of cases) {
    const found = find(testCase);
    if (found !== undefined) return found;
  }
  return undefined;
}

/** Checks that an nginx Pod logs a request with the client's own address, which means that no SNAT took place. */
export function checkSourcePreserved(
  trial: ConnectionTrial,
  from: string,
  server: string,
  via: readonly [to: string, port: number] = [server, 80],
): Fact | undefined {
  if (trial.fetch(from, ...via) === "") return phrase("gets-no-response", { from: endpointName(from) });
  const [seen] = trial.run(`kubectl logs ${server.replace("default/", "")} --tail=1`).split(" ");
  return seen === trial.addressOf(from)
    ? undefined
    : phrase("sees-as", { server: endpointName(server), from: endpointName(from), seen });
}
