import type { Variant } from "../../../verify/mistake.ts";
import { sameAnswers, triesOf } from "../../../verify/variants.ts";
import { solution } from "./solution.ts";

const { answered, typed } = triesOf(solution);
const [LIST = "", GET = "", OLD = ""] = solution.commands;

/** Other ways to see the same. */
export const alternatives: readonly Variant[] = [
  typed("with-prefix", "everything below a prefix at once", ["etcdctl get /registry/services/specs --prefix", OLD]),
  typed("value-only", "only the value", [LIST, `${GET} --print-value-only`, OLD]),
  typed("as-fields", "with all fields of the key", [LIST, `${GET} -w fields`, OLD]),
  typed("searched", "looked for in all keys", [
    "etcdctl get /registry --prefix --keys-only | grep web",
    GET,
    "ETCDCTL_API=2 etcdctl ls /",
  ]),
];

/** Changes that alter nothing that was asked for. */
export const harmless: readonly Variant[] = [
  ...sameAnswers(solution),
  answered("spaced", "spaces around the key", { key: " /registry/services/specs/default/web " }),
  typed("looked-around", "other commands between", [LIST, "kubectl get services", GET, "etcdctl endpoint status", OLD]),
  typed("old-first", "the note's command first", [OLD, LIST, GET]),
];
