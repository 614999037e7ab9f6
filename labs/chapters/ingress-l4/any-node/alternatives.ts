import type { Variant } from "../../../verify/mistake.ts";
import { triesOf } from "../../../verify/variants.ts";
import { open, solution } from "./solution.ts";

const { typed } = triesOf(solution);
const NEW = "kubectl create service nodeport shop --tcp=80:5678 --node-port";

/** Other right ways. */
export const alternatives: readonly Variant[] = [
  typed("last-port", "the last free port", [open(30_080), open(80), open(30_082)]),
  typed("made-anew", "the Service made anew", [
    "kubectl delete service shop",
    `${NEW}=80`,
    `${NEW}=30080`,
    `${NEW}=30081`,
  ]),
  typed("type-first", "changes the type first, then the port", [
    `kubectl patch service shop -p '{"spec":{"type":"NodePort"}}'`,
    open(80),
    open(30_080),
    open(30_081),
  ]),
];

/** Changes that alter nothing that was asked for. */
export const harmless: readonly Variant[] = [
  typed("other-order", "the errors in another order", [open(30_080), open(80), open(30_081)]),
  typed("looked", "with looks between", [
    "curl http://worker-2:30080/",
    "ssh worker-1 ss -lnt",
    open(80),
    "kubectl get services",
    open(30_080),
    open(30_081),
    "curl http://worker-2:30081/",
  ]),
  typed("twice", "each twice", [open(80), open(80), open(30_080), open(30_080), open(30_081), open(30_081)]),
  typed("typing-error", "with a typing error", ["kubectl patch service shop", open(80), open(30_080), open(30_081)]),
  typed("waited", "with time between", [open(80), "sleep 10", open(30_080), "sleep 10", open(30_081)]),
  typed("then-another", "first one port, then another", [open(80), open(30_080), open(30_082), open(30_081)]),
  typed("annotated", "a note beside", [
    open(80),
    open(30_080),
    open(30_081),
    "kubectl annotate service shop note=mine",
  ]),
  typed("more-errors", "another port that is too high", [open(40_000), open(80), open(30_080), open(30_081)]),
];
