// After kubernetes v1.36 pkg/apis/admissionregistration/validation/validation.go: match conditions, variables, audit annotations; not modelled: cost limits.
import { labelKeyProblems } from "../../../../api/names.ts";
import { rewriteTypedLiterals } from "../../cel/literals.ts";
import { isCelIdentifier } from "../../cel/names.ts";
import { cel } from "../../cel/cel.ts";
import { dyn, type CelShape, unsure } from "../../cel/shape.ts";
import { duplicate, invalid, required, tooMany } from "../validation/field-error.ts";
import { type Errors, addInvalidErrors } from "../validation/rules.ts";

const scalar = (type: string): CelShape => ({ kind: "scalar", type });
const STRING = scalar("string");
const STRING_LIST: CelShape = { kind: "list", items: STRING };

/** Builds the CEL type `kubernetes.<name>`. `stringFields` is a space-separated list of its string fields. */
function record(name: string, stringFields: string, members: Readonly<Record<string, CelShape>> = {}): CelShape {
  const stringMembers = stringFields.split(" ").map((field) => [field, STRING] as const);
  return {
    kind: "record",
    name: `kubernetes.${name}`,
    members: new Map([...stringMembers, ...Object.entries(members)]),
  };
}

const KIND = record("GroupVersionKind", "group version kind");
const RESOURCE = record("GroupVersionResource", "group version resource");

/** Source: apiserver/pkg/admission/plugin/cel/compile.go, BuildRequestType and BuildNamespaceType. */
const REQUEST = record("AdmissionRequest", "name namespace operation subResource requestSubResource", {
  kind: KIND,
  resource: RESOURCE,
  requestKind: KIND,
  requestResource: RESOURCE,
  userInfo: record("UserInfo", "username uid", { groups: STRING_LIST, extra: { kind: "map", values: STRING_LIST } }),
  dryRun: scalar("bool"),
  options: dyn,
});
const NAMESPACE = record("Namespace", "", {
  metadata: record("NamespaceMetadata", "name generateName namespace UID resourceVersion", {
    labels: { kind: "map", values: STRING },
    annotations: { kind: "map", values: STRING },
    finalizers: STRING_LIST,
    generation: scalar("int"),
    deletionGracePeriodSeconds: scalar("int"),
    creationTimestamp: scalar("timestamp"),
    deletionTimestamp: scalar("timestamp"),
  }),
  spec: record("NamespaceSpec", "", { finalizers: STRING_LIST }),
  status: record("NamespaceStatus", "phase", { conditions: { kind: "list", items: unsure } }),
});

/** Returns the types of the variables that webhook and policy expressions may use. */
export function admissionVariables(options: {
  readonly params: boolean;
  readonly variables?: ReadonlyMap<string, CelShape>;
}): Readonly<Record<string, CelShape>> {
  const { params, variables } = options;
  return {
    object: dyn,
    oldObject: dyn,
    request: REQUEST,
    namespaceObject: NAMESPACE,
    authorizer: unsure,
    ...(params ? { params: dyn } : {}),
    ...(variables === undefined
      ? {}
      : { variables: { kind: "record", name: "kubernetes.variables", members: variables } as const }),
  };
}

export interface Expression {
  readonly expression: string;
  readonly path: string;
  readonly returns: readonly string[];
}

export function validateExpression(
  { expression, path, returns }: Expression,
  variables: Readonly<Record<string, CelShape>>,
  errors: Errors,
): void {
  const problem = cel.expressionProblem(expression, { variables, returns });
  if (problem !== undefined) errors.push(invalid(path, expression, problem));
}

/** The names that an expression may use, and where its errors go. */
export interface CelValidationContext {
  readonly known: Readonly<Record<string, CelShape>>;
  readonly errors: Errors;
}

/** Reports only compilation errors, for an expression that may return any type. */
export function validateCompiles(expression: string, path: string, { known, errors }: CelValidationContext): void {
  const plain = rewriteTypedLiterals(expression);
  const problem = cel.expressionProblem(plain, { variables: known, returns: [], hasRecords: plain !== expression });
  if (problem?.startsWith("compilation failed") === true) errors.push(invalid(path, expression, problem));
}

/** Source: validateMatchConditions. */
const CONDITIONS_MAX = 64;

interface Condition {
  readonly name?: string | undefined;
  readonly expression?: string | undefined;
}

export function validateMatchConditions(
  conditions: readonly Condition[] | undefined,
  variables: Readonly<Record<string, CelShape>>,
  { path, errors }: { readonly path: string; readonly errors: Errors },
): void {
  const list = conditions ?? [];
  if (list.length > CONDITIONS_MAX) errors.push(tooMany(path, list.length, CONDITIONS_MAX));
  const seen = new Set<string>();
  for (const [index, { name = "", expression = "" }] of list.entries()) {
    const at = `${path}[${index}]`;
    const trimmed = expression.trim();
    if (trimmed === "") errors.push(required(`${at}.expression`));
    else validateExpression({ expression: trimmed, path: `${at}.expression`, returns: ["bool"] }, variables, errors);
    if (name === "") errors.push(required(`${at}.name`));
    else addInvalidErrors(labelKeyProblems(name), name, `${at}.name`, errors);
    if (name !== "" && seen.has(name)) errors.push(duplicate(`${at}.name`, name));
    seen.add(name);
  }
}

interface Variable {
  readonly name?: string | undefined;
  readonly expression?: string | undefined;
}

/** Validates the variables in order, because each may use the earlier ones. Returns their types by name. */
export function validateVariables(
  list: readonly Variable[],
  { hasParams, errors }: { readonly hasParams: boolean; readonly errors: Errors },
): ReadonlyMap<string, CelShape> {
  const known = new Map<string, CelShape>();
  for (const [index, { name = "", expression = "" }] of list.entries()) {
    const path = `spec.variables[${index}]`;
    if (name.trim() === "") errors.push(required(`${path}.name`, "name is not specified"));
    else if (!isCelIdentifier(name)) errors.push(invalid(`${path}.name`, name, "must be a valid CEL identifier"));
    if (expression.trim() === "") errors.push(required(`${path}.expression`, "expression is not specified"));
    else {
      const variables = admissionVariables({ params: hasParams, variables: known });
      validateCompiles(expression, `${path}.expression`, { known: variables, errors });
      known.set(name, cel.shapeOfExpression(expression, variables));
    }
  }
  return known;
}
