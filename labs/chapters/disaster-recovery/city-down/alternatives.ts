import type { Variant } from "../../../verify/mistake.ts";
import { sameAnswers, triesOf } from "../../../verify/variants.ts";
import { solution } from "./solution.ts";

const { answered, typed } = triesOf(solution);
const B = "--context kubernetes-admin@city-b";

/** Other ways into the second cluster. */
export const alternatives: readonly Variant[] = [
  typed("switched-over", "the other context made the current one", [
    "kubectl config use-context kubernetes-admin@city-b",
    "kubectl apply -f shop.yaml",
  ]),
  typed("by-hand", "the objects made by commands", [
    `kubectl ${B} create deployment shop --image=workbook.example/web-app:1.0 --replicas=2 --port=8080`,
    `kubectl ${B} expose deployment shop --port=80 --target-port=8080`,
  ]),
  typed("spare-replica", "a third replica", [
    `kubectl ${B} apply -f shop.yaml`,
    `kubectl ${B} scale deployment shop --replicas=3`,
  ]),
  answered("in-seconds", "the same times in other units", { lost: 8, down: "240" }),
];

/** Changes that alter nothing that was asked for. */
export const harmless: readonly Variant[] = [
  ...sameAnswers(solution),
  typed("both-cities", "applied in both cities", ["kubectl apply -f shop.yaml", `kubectl ${B} apply -f shop.yaml`]),
  typed("looked-around", "other commands between", [
    "kubectl config get-contexts",
    `kubectl ${B} get nodes`,
    `kubectl ${B} apply -f shop.yaml`,
    `kubectl ${B} get pods`,
  ]),
];
