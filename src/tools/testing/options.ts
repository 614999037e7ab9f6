import { parseArgs } from "node:util";
import type { Shard, Tier } from "./tiers.ts";

export interface Options {
  readonly tier: Tier;
  readonly shard: Shard;
  /** Whether to forget what has passed in an earlier run. */
  readonly isFresh: boolean;
  /** Whether to print the test files instead of running them. */
  readonly isList: boolean;
}

const FLAGS = {
  ci: { type: "boolean", default: false },
  all: { type: "boolean", default: false },
  fresh: { type: "boolean", default: false },
  list: { type: "boolean", default: false },
  shard: { type: "string", default: "1/1" },
} as const;

/** Throws if an argument is unknown or wrong. */
export function parseOptions(args: readonly string[]): Options {
  const { ci, all, fresh, list, shard } = parseArgs({ args: [...args], options: FLAGS }).values;
  if (ci && all) throw new Error("Choose one of --ci and --all.");
  const [, number = 0, count = 0] = /^(\d+)\/(\d+)$/.exec(shard)?.map(Number) ?? [];
  if (number < 1 || number > count)
    throw new Error(`--shard expects a shard and the number of shards, such as 2/6, but found "${shard}".`);
  const shortTier = ci ? "ci" : "main";
  return { tier: all ? "all" : shortTier, shard: { number, count }, isFresh: fresh, isList: list };
}
