/**
 * Whether tests of that tier are wanted. `npm test` runs the tier `main`, and `npm run test:rest` the tier `rest`.
 * `npm test -- --all` runs both, and so does Vitest when it is started directly or given files.
 */
export function runsTier(tier: "main" | "rest"): boolean {
  return ["all", tier].includes(process.env["TEST_TIER"] ?? "all");
}

/** The chapters that `npm test` tries, with their labs. */
export const CENTRAL_CHAPTERS = [
  "components",
  "etcd",
  "pods",
  "cni",
  "ip-classes",
  "load-balancing",
  "probes",
  "termination",
];

/** Whether a chapter's basic tests are wanted: its commands, and the reference and the starter of its labs. */
export function runsBasicsOf(chapter: string): boolean {
  return runsTier(CENTRAL_CHAPTERS.includes(chapter) ? "main" : "rest");
}
