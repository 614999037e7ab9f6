import type { Variant } from "../../../verify/mistake.ts";
import { sameManifest, triesOf } from "../../../verify/variants.ts";
import { solution } from "./solution.ts";
import { SHOPS } from "./start.ts";

const { edited, typed } = triesOf(solution, "ingress.yaml");
const RULES = SHOPS.map((name) => `--rule='${name}.example/*=${name}:80'`).join(" ");

/** Other right ways. */
export const alternatives: readonly Variant[] = [
  typed("by-command", "kubectl create ingress", [`kubectl create ingress shops --class=workbook ${RULES}`]),
  edited("one-each", "an Ingress for each shop", () =>
    SHOPS.map(
      (name) => `apiVersion: networking.k8s.io/v1
kind: Ingress
metadata: { name: ${name} }
spec:
  ingressClassName: workbook
  rules: [{ host: ${name}.example, http: { paths: [{ path: /, pathType: Prefix, backend: { service: { name: ${name}, port: { number: 80 } } } }] } }]
`,
    ).join("---\n"),
  ),
  edited("exact", "matches only the path /", (text) => text.replaceAll("Prefix", "Exact")),
];

/** Changes that alter nothing that was asked for. */
export const harmless: readonly Variant[] = sameManifest(solution, "ingress.yaml");
