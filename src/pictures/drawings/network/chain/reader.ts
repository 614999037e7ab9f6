// The rules of one iptables chain that lead to Pods, with the number of connections that each has matched.
import type { World } from "@workbook/engine";
import type { Picture } from "../../../../runtime/protocol/explorable.ts";
import type { PictureResult, Reader, RecordedRun } from "../../contract.ts";
import { outputOf } from "../../reading/commands.ts";
import { listObjects } from "../../reading/lookup.ts";

export interface ChainOptions {
  readonly node: string;
  readonly port: number;
  readonly sent: number;
  readonly showsOdds?: boolean;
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
  readonly unlisted: readonly string[];
}

export const chainReader: Reader<"chain", ChainPicture> = { read: chainOf };

function chainOf({ start, execution: { world } }: RecordedRun, picture: Picture): PictureResult<ChainPicture> {
  const { node, port, sent } = picture as Picture & ChainOptions;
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
  const unlisted = [...present.values()].filter((name) => !rules.some(({ pod }) => pod === name));
  const stale = countMatched(rules.filter(({ isStale }) => isStale));
  const servers = rules.filter(({ matched }) => matched > 0).length;
  return { data: { rules, unmatched, unlisted }, facts: { stale, unmatched, servers }, reveal: 0.95 };
}

function podsByAddress(world: World): ReadonlyMap<string, string> {
  const pods = listObjects(world, "pods", "default");
  return new Map(pods.map(({ metadata, status }) => [status?.podIP ?? "", metadata.name]));
}

function countMatched(rules: readonly ChainRule[]): number {
  return rules.reduce((sum, { matched }) => sum + matched, 0);
}
