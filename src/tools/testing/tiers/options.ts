import { parseArgs } from "node:util";
import type { Shard } from "./shards.ts";
import type { Tier } from "./tiers.ts";

export interface Options {
  readonly tier: Tier;
  readonly skipsMain: boolean;
  readonly shard: Shard;
  /** The commit whose selection CI's tier repeats. */
  readonly commit: string | undefined;
  readonly trustsMemory: boolean;
  readonly action: "run" | "list" | "record-times";
}

const SHARDS_MAX = 256;

const FLAGS = {
  ci: { type: "boolean" },
  all: { type: "boolean" },
  rest: { type: "boolean" },
  walk: { type: "boolean" },
  fresh: { type: "boolean" },
  list: { type: "boolean" },
  "record-times": { type: "boolean" },
  shard: { type: "string", default: "1/1" },
  commit: { type: "string" },
} as const;

/** Throws if an argument is unknown, or would have no effect. */
export function parseOptions(args: readonly string[], env: NodeJS.ProcessEnv): Options {
  const { values } = parseArgs({ args: [...args], options: FLAGS });
  const { ci, all, rest, walk, fresh, commit } = values;
  if ([ci, all, rest].filter(Boolean).length > 1) throw new Error("Choose one of --ci, --all and --rest.");
  if (commit !== undefined && !ci) throw new Error("--commit needs --ci.");
  if (walk && !all) throw new Error("--walk needs --all.");
  const isExhaustive = Boolean(all ?? rest);
  const shortTier = ci ? "ci" : "main";
  const longTier = walk ? "walk" : "exhaustive";
  return {
    tier: isExhaustive ? longTier : shortTier,
    skipsMain: rest === true,
    shard: parseShard(values.shard),
    commit,
    trustsMemory: isExhaustive && !fresh && !env["CI"],
    action: (["list", "record-times"] as const).find((action) => values[action]) ?? "run",
  };
}

function parseShard(text: string): Shard {
  const [, number = 0, count = 0] = /^(\d+)\/(\d+)$/.exec(text)?.map(Number) ?? [];
  if (number >= 1 && number <= count && count <= SHARDS_MAX) return { number, count };
  throw new Error(
    `--shard expects a shard and the number of shards (at most ${SHARDS_MAX}), such as 2/6, but found "${text}".`,
  );
}
