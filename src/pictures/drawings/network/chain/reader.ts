// The rules of one iptables chain that lead to Pods, with the number of connections that each has matched.
import type { World } from "@workbook/engine";
import type { Picture } from "../../../../runtime/protocol/explorable.ts";
import type { PictureResult, Reader, RecordedRun } from "../../contract.ts";
import { outputOf } from "../../reading/commands.ts";
import { listObjects } from "../../reading/lookup.ts";
import { isStopped } from "../../reading/processes.ts";

export interface ChainOptions {
  readonly node: string;
  readonly port: number;
  readonly sent: number;
  readonly showsOdds?: boolean;
  readonly service?: string;
}

export interface ChainRule {
  readonly address: string;
  readonly probability: number;
  readonly matched: number;
  readonly pod: string;
  readonly isStale: boolean;
}

export interface ChainPicture {
  readonly rules: readonly ChainRule[];
  readonly unmatched: number;
  /** The Pods that no rule leads to. */
  readonly unlisted: readonly Pick<ChainRule, "pod" | "address">[];
  readonly slice?: ChainSlice;
}

export interface ChainSlice {
  readonly addresses: readonly string[];
  readonly isProxyStopped: boolean;
}

export const chainReader: Reader<"chain", ChainPicture> = { read: chainOf };

function chainOf({ start, execution: { world } }: RecordedRun, picture: Picture): PictureResult<ChainPicture> {
  const { node, port, sent, service } = picture as Picture & ChainOptions;
  const present = podsByAddress(world);
  const known = new Map([...podsByAddress(start), ...present]);
  // kube-proxy names the Pod in a comment, and a rule written by hand in its DNAT target.
  const destination = new RegExp(`(?:-> |to:)([\\d.]+):${port}\\b`);
  const [chain = ""] = outputOf(world, `ssh ${node} iptables -t nat -L -nv`)
    .split("\n\n")
    .filter((text) => !text.startsWith("Chain KUBE-SEP") && destination.test(text));
  const rules = chain.split("\n").flatMap((line): readonly ChainRule[] => {
    const address = destination.exec(line)?.[1];
    if (address === undefined) return [];
    const probability = Number(/probability ([\d.]+)/.exec(line)?.[1] ?? 1);
    const matched = Number.parseInt(line, 10);
    return [{ address, probability, matched, pod: known.get(address) ?? "", isStale: !present.has(address) }];
  });
  if (rules.length === 0) throw new Error(`the chain picture finds no rule on ${node} that leads to port ${port}`);
  const unmatched = sent - countMatched(rules);
  const unlisted = [...present].flatMap(([address, pod]) =>
    rules.some((rule) => rule.pod === pod) ? [] : [{ pod, address }],
  );
  const stale = countMatched(rules.filter(({ isStale }) => isStale));
  const servers = rules.filter(({ matched }) => matched > 0).length;
  const data = { rules, unmatched, unlisted, ...(service !== undefined && { slice: sliceOf(world, service, node) }) };
  return { data, facts: { stale, unmatched, servers }, reveal: 0.95 };
}

function sliceOf(world: World, service: string, node: string): ChainSlice {
  const addresses = listObjects(world, "endpointslices", "default")
    .filter(({ metadata }) => metadata.labels?.["kubernetes.io/service-name"] === service)
    .flatMap(({ endpoints }) => endpoints ?? [])
    .flatMap((endpoint) => endpoint.addresses);
  return { addresses, isProxyStopped: isStopped(world, `${node}/kube-proxy`) };
}

function podsByAddress(world: World): ReadonlyMap<string, string> {
  const pods = listObjects(world, "pods", "default");
  return new Map(pods.map(({ metadata, status }) => [status?.podIP ?? "", metadata.name]));
}

function countMatched(rules: readonly ChainRule[]): number {
  return rules.reduce((sum, { matched }) => sum + matched, 0);
}
