// After kubectl pkg/cmd/create/create_namespace.go, create_quota.go, create_pdb.go, create_priorityclass.go, create_serviceaccount.go, create_token.go.
import { parseLabelSelector } from "../../../../api/selectors/label-selector.ts";
import { canonicalQuantity, parseQuantity } from "../../../../api/quantity.ts";
import { commandError } from "../../../library/failure.ts";
import { boolFlag, durationFlag, intFlag, isGiven, listFlag, textFlag } from "../../flags/flag-set.ts";
import { textAt, type Fields } from "../../../library/json.ts";
import { printerOf } from "../../printers/printer.ts";
import { print, type Session, type CommandSteps } from "../../session.ts";
import { createGenerated, nameArgument, sendWithErrorPrefix } from "./generate.ts";

export function* createNamespace(session: Session): CommandSteps<number> {
  const namespace = {
    kind: "Namespace",
    apiVersion: "v1",
    metadata: { name: nameArgument(session) },
    spec: {},
    status: {},
  };
  return yield* createGenerated(session, namespace, undefined);
}

export function* createServiceAccount(session: Session): CommandSteps<number> {
  const account = { kind: "ServiceAccount", apiVersion: "v1", metadata: { name: nameArgument(session) } };
  return yield* createGenerated(session, account, "failed to create serviceaccount: ");
}

export function* createQuota(session: Session): CommandSteps<number> {
  const name = nameArgument(session);
  const hard = parseResourceList(textFlag(session.flags, "hard"));
  const scopesFlag = textFlag(session.flags, "scopes");
  const scopes: readonly string[] = scopesFlag === "" ? [] : scopesFlag.split(",");
  if (scopes.includes("")) throw commandError('invalid resource quota scope ""');
  const quota = {
    kind: "ResourceQuota",
    apiVersion: "v1",
    metadata: { name },
    spec: { ...(Object.keys(hard).length > 0 ? { hard } : {}), ...(scopes.length > 0 ? { scopes } : {}) },
    status: {},
  };
  return yield* createGenerated(session, quota, "failed to create quota: ");
}

/** Reads `cpu=1,pods=2`. Source: kubectl pkg/generate populateResourceListV1. */
export function parseResourceList(spec: string): Readonly<Record<string, string>> {
  if (spec === "") return {};
  return Object.fromEntries(
    spec.split(",").map((pair) => {
      const [key, value, ...rest] = pair.split("=");
      if (value === undefined || rest.length > 0)
        throw commandError(`Invalid argument syntax ${pair}, expected <resource>=<value>`);
      const parsed = parseQuantity(value);
      if (typeof parsed === "string") throw commandError(parsed);
      return [key, canonicalQuantity(value)] as const;
    }),
  );
}

export function* createDisruptionBudget(session: Session): CommandSteps<number> {
  const { flags } = session;
  const name = nameArgument(session);
  const min = textFlag(flags, "min-available");
  const max = textFlag(flags, "max-unavailable");
  const selector = textFlag(flags, "selector");
  if (selector === "") throw commandError("a selector must be specified");
  if (min === "" && max === "") throw commandError("one of min-available or max-unavailable must be specified");
  if (min !== "" && max !== "") throw commandError("min-available and max-unavailable cannot be both specified");
  for (const [flag, value] of [
    ["min-available", min],
    ["max-unavailable", max],
  ] as const) {
    if (value !== "" && !/^[0-9]+%?$/.test(value)) throw commandError(`invalid format specified for ${flag}`);
  }
  const amount = (value: string): number | string => (value.endsWith("%") ? value : Number(value));
  const budget = {
    kind: "PodDisruptionBudget",
    apiVersion: "policy/v1",
    metadata: { name },
    spec: {
      ...(min === "" ? {} : { minAvailable: amount(min) }),
      selector: selectorObject(selector),
      ...(max === "" ? {} : { maxUnavailable: amount(max) }),
    },
    status: { disruptionsAllowed: 0, currentHealthy: 0, desiredHealthy: 0, expectedPods: 0 },
  };
  return yield* createGenerated(session, budget, "failed to create poddisruptionbudgets: ");
}

const OPERATORS: Readonly<Record<string, string>> = {
  in: "In",
  notin: "NotIn",
  "!=": "NotIn",
  exists: "Exists",
  "!": "DoesNotExist",
};

/** Parses a selector string into a LabelSelector object. Source: apimachinery meta/v1 ParseToLabelSelector. */
export function selectorObject(source: string): Fields {
  const selector = parseLabelSelector(source);
  if (typeof selector === "string") throw commandError(`couldn't parse the selector string "${source}": ${selector}`);
  const equal = selector.requirements.filter((each) => each.operator === "=" || each.operator === "==");
  const others = selector.requirements.filter((each) => !equal.includes(each));
  const expressions = others.map(({ key, operator, values }) => ({
    key,
    operator: OPERATORS[operator] ?? operator,
    ...(values.length > 0 ? { values } : {}),
  }));
  return {
    ...(equal.length > 0
      ? { matchLabels: Object.fromEntries(equal.map((each) => [each.key, each.values[0] ?? ""])) }
      : {}),
    ...(expressions.length > 0 ? { matchExpressions: expressions } : {}),
  };
}

export function* createPriorityClass(session: Session): CommandSteps<number> {
  const { flags } = session;
  const description = textFlag(flags, "description");
  const priorityClass = {
    kind: "PriorityClass",
    apiVersion: "scheduling.k8s.io/v1",
    metadata: { name: nameArgument(session) },
    value: intFlag(flags, "value"),
    ...(boolFlag(flags, "global-default") ? { globalDefault: true } : {}),
    ...(description === "" ? {} : { description }),
    preemptionPolicy: textFlag(flags, "preemption-policy"),
  };
  return yield* createGenerated(session, priorityClass, "failed to create priorityclass: ");
}

/** Kinds that a token can be bound to. Source: create_token.go boundObjectKinds. */
const BOUND_KINDS = ["Node", "Pod", "Secret"];

export function* createToken(session: Session): CommandSteps<number> {
  const { flags, config } = session;
  const name = nameArgument(session);
  const printer =
    textFlag(flags, "output") === "" ? undefined : yield* printerOf(session, { operation: "created", order: "as-is" });
  const duration = durationFlag(flags, "duration");
  if (duration < 0) throw commandError("--duration must be greater than or equal to 0");
  const spec: Record<string, unknown> = {
    audiences: listFlag(flags, "audience").length > 0 ? listFlag(flags, "audience") : null,
  };
  if (isGiven(flags, "duration") && duration > 0) spec["expirationSeconds"] = Math.floor(duration / 1000);
  const kind = textFlag(flags, "bound-object-kind");
  for (const name of ["bound-object-name", "bound-object-uid"])
    if (kind === "" && textFlag(flags, name) !== "")
      throw commandError(`--${name} can only be set if --bound-object-kind is provided`);
  if (kind !== "") {
    if (!BOUND_KINDS.includes(kind))
      throw commandError(`supported --bound-object-kind values are ${BOUND_KINDS.join(", ")}`);
    if (textFlag(flags, "bound-object-name") === "")
      throw commandError("--bound-object-name is required if --bound-object-kind is provided");
    spec["boundObjectRef"] = {
      kind,
      apiVersion: "v1",
      name: textFlag(flags, "bound-object-name"),
      uid: textFlag(flags, "bound-object-uid"),
    };
  }
  const body = {
    kind: "TokenRequest",
    apiVersion: "authentication.k8s.io/v1",
    metadata: {},
    spec,
    status: { token: "", expirationTimestamp: null },
  };
  const path = `/api/v1/namespaces/${config.namespace}/serviceaccounts/${name}/token`;
  const tokenRequest = yield* sendWithErrorPrefix(session, { method: "POST", path, body }, "failed to create token: ");
  yield* print(printer === undefined ? textAt(tokenRequest, "status", "token") : printer.print(tokenRequest));
  return 0;
}
