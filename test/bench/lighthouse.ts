/**
 * `node test/bench/lighthouse.ts [BUILD_DIRECTORY]`: Lighthouse's performance score of a chapter, as the median of three runs. `npx` fetches Lighthouse,
 * which is not a dependency. The score falls on a busy machine.
 */
import { execFile } from "node:child_process";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { promisify } from "node:util";
import { findChromium } from "../../src/tools/install/chromium.ts";
import { serveStaticSite } from "../../src/server/static-site.ts";
import { top } from "../structure/tree.ts";
import { median } from "./measure.ts";

interface LighthouseReport {
  readonly categories: { readonly performance: { readonly score: number } };
  readonly audits: Readonly<Record<string, { readonly numericValue?: number }>>;
  readonly environment: { readonly benchmarkIndex: number };
}

const site = await serveStaticSite({
  directory: resolve(process.argv[2] ?? join(top, "build")),
  baseUrl: "/",
  port: 0,
});
const flags = [
  ...["--headless", "--disable-gpu", "--disable-quic", "--disable-background-networking"],
  ...(process.getuid?.() === 0 ? ["--no-sandbox"] : []),
];

async function audit(preset: readonly string[]): Promise<LighthouseReport> {
  const args = [
    ...["--yes", "lighthouse@13.8.0", `${site.url}probes/`, ...preset, `--chrome-flags=${flags.join(" ")}`],
    ...["--only-categories=performance", "--output=json", "--quiet", "--no-enable-error-reporting"],
  ];
  const env = { ...process.env, CHROME_PATH: findChromium() };
  const { stdout } = await promisify(execFile)("npx", args, { cwd: tmpdir(), env, maxBuffer: 2 ** 26 });
  return JSON.parse(stdout) as LighthouseReport;
}

for (const [device, preset] of Object.entries({ desktop: ["--preset=desktop"], phone: [] })) {
  const results = [await audit(preset), await audit(preset), await audit(preset)];
  const medianOf = (value: (result: LighthouseReport) => number | undefined): number =>
    Math.round(median(results.map((result) => value(result) ?? Number.NaN)));
  console.log(
    `${device}: score ${medianOf(({ categories }) => 100 * categories.performance.score)},`,
    `largest contentful paint ${medianOf(({ audits }) => audits["largest-contentful-paint"]?.numericValue)} ms,`,
    `total blocking time ${medianOf(({ audits }) => audits["total-blocking-time"]?.numericValue)} ms,`,
    `benchmark index ${medianOf(({ environment }) => environment.benchmarkIndex)}`,
  );
}
site.close();
