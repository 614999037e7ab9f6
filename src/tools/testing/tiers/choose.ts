// Chooses the units of a run, and says what it leaves out.
import type { Durations } from "./durations.ts";
import type { Options } from "./options.ts";
import { listUncommitted, readHistory, ROOT } from "./repository.ts";
import { selectForCi } from "./selection.ts";
import { takeShard } from "./shards.ts";
import { type Unit, unitsUpTo } from "./tiers.ts";

export interface Choice {
  readonly units: readonly Unit[];
  /** Printed before the run. */
  readonly details: readonly string[];
  /** Printed after it, because often only the end of a log is kept. */
  readonly summary: readonly string[];
}

export function chooseUnits(all: readonly Unit[], options: Options, durations: Durations): Choice {
  const required = unitsUpTo(options.tier, all).filter(({ tier }) => !(options.skipsMain && tier === "main"));
  const added =
    options.tier === "ci" ? chooseAdditions(all, options, durations) : { units: [], details: [], summary: [] };
  return { ...added, units: takeShard([...required, ...added.units], options.shard, durations) };
}

function chooseAdditions(all: readonly Unit[], { commit }: Options, durations: Durations): Choice {
  const history = readHistory(ROOT, commit);
  const { closest, share, leftOut } = selectForCi(
    all.filter(({ tier }) => tier === "exhaustive"),
    history,
    durations,
  );
  const isCommitted = commit !== undefined || listUncommitted(ROOT).length === 0;
  return {
    units: [...closest, ...share],
    details: leftOut.map(({ id }) => `Left out: ${id}`),
    summary: [
      `Added as closest to the latest changes: ${countKinds(closest)}.`,
      `Added as this commit's share: ${countKinds(share)}.`,
      `Left to npm run test:all: ${countKinds(leftOut)}.`,
      isCommitted
        ? `To repeat this selection: npm test -- --ci --commit ${history.commit}`
        : "To repeat this selection, with the same uncommitted changes: npm test -- --ci",
    ],
  };
}

function countKinds(units: readonly Unit[]): string {
  const count = (kind: Unit["kind"]): number => units.filter((unit) => unit.kind === kind).length;
  return `${count("module")} slow files, ${count("browser")} browser tests, and the known answers of ${count("answers")} labs and chapters`;
}
