/** The amount of work that a benchmark did, and the CPU time that it took. */
export interface BenchmarkResult {
  readonly name: string;
  /** What is counted: `steps`, `requests`, `schedules`. */
  readonly unit: string;
  readonly count: number;
  /** CPU time of each run. */
  readonly cpuMillis: readonly number[];
}

export interface Benchmark {
  readonly name: string;
  readonly unit: string;
  /** Overrides `RUNS` for a benchmark that the JIT compiler needs longer to optimize. */
  readonly runs?: number;
  /** Sets up once, and returns the function to time. That function returns how many units it processed. */
  prepare(): () => number | Promise<number>;
}

/** How often each benchmark runs after one warm-up; the median is quoted. */
const RUNS = 5;

/** Runs a benchmark: one run to warm up, then the counted ones. */
export async function measure(benchmark: Benchmark): Promise<BenchmarkResult> {
  const work = benchmark.prepare();
  let count = await work();
  const cpuMillis: number[] = [];
  for (let run = 0; run < (benchmark.runs ?? RUNS); run++) {
    const before = process.cpuUsage();
    count = await work();
    const spent = process.cpuUsage(before);
    cpuMillis.push((spent.user + spent.system) / 1000);
  }
  return { name: benchmark.name, unit: benchmark.unit, count, cpuMillis };
}

/** The number of runs of a benchmark that starts processes, which the variable `RUNS` can change. */
export function runsOr(usual: number): number {
  const runs = Number(process.env["RUNS"] ?? usual);
  if (!Number.isInteger(runs) || runs < 1)
    throw new Error(`RUNS: expected a whole number from 1, found ${process.env["RUNS"]}`);
  return runs;
}

export function median(values: readonly number[]): number {
  return values.toSorted((one, other) => one - other)[Math.floor(values.length / 2)] ?? Number.NaN;
}

/** Units per second of CPU time, in the median run. */
export function rateOf({ count, cpuMillis }: BenchmarkResult): number {
  return Math.round((count / median(cpuMillis)) * 1000);
}

/** Units per second in the fastest run, which other load on the machine disturbed least. */
export function bestRateOf({ count, cpuMillis }: BenchmarkResult): number {
  return Math.round((count / Math.min(...cpuMillis)) * 1000);
}

/** One line: name, median, spread, and the rate. */
export function formatResult(result: BenchmarkResult): string {
  const { name, unit, cpuMillis } = result;
  const medianMillis = median(cpuMillis);
  const spread = `${Math.min(...cpuMillis).toFixed(1)}–${Math.max(...cpuMillis).toFixed(1)}`;
  const rate = rateOf(result).toLocaleString("en");
  return `${name.padEnd(44)} ${medianMillis.toFixed(1).padStart(9)} ms (${spread})  ${rate} ${unit}/s`;
}
