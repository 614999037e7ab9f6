import { shopHealthOf, type World } from "@workbook/engine";
import { outputOf } from "../../../checks/goals.ts";
import { ruleFailure } from "../../../checks/objects.ts";
import { atTheEnd, fromTheStart } from "../../../checks/temporal.ts";
import type { Evidence, Failure } from "../../../model/lab.ts";
import type { LabCode } from "../../../model/lab-code.ts";
import { podsOf, shopFailure } from "../shop.ts";

/** The password of the set-up, and how it begins in base64. */
const PASSWORD = ["first-flush-1848", "Zmlyc3QtZmx1c2gtMTg0"]; // cspell:disable-line

const PROGRAMS = ["web", "api"];

export const code: LabCode = {
  checks: {
    orders: atTheEnd(
      ({ world }) => shopFailure(world, "orders", { requests: {}, orders: {} }, PROGRAMS) ?? findOtherDatabase(world),
    ),
    password: atTheEnd(({ world }) => findStalePassword(world)),
    secret: fromTheStart(findPassword),
  },
};

function findOtherDatabase(world: World): Failure | undefined {
  const query = "kubectl exec -n provider deployment/postgres -- psql -U shop -tA -c 'SELECT count(*) FROM orders'";
  const stored = Number(outputOf(world, [query])) || 0;
  const { accepted } = shopHealthOf(world).orders;
  return stored < accepted ? ruleFailure("orders/elsewhere", { stored, accepted }) : undefined;
}

function findStalePassword(world: World): Failure | undefined {
  const mounts = podsOf(world, "api").flatMap(({ spec }) => spec.containers.flatMap((one) => one.volumeMounts ?? []));
  const reason = mounts.some(({ subPath = "" }) => subPath !== "") ? "password/sub-path" : "password";
  return shopFailure(world, reason, { requests: {}, lastSeconds: 15 }, PROGRAMS);
}

function findPassword({ submission }: Evidence): Failure | undefined {
  const [file] = Object.entries(submission.files).find(([, text]) => PASSWORD.some((one) => text.includes(one))) ?? [];
  return file === undefined ? undefined : ruleFailure("secret", { file });
}
