// After kubernetes v1.36 pkg/apis/flowcontrol/validation/validation.go; not modelled: the fixed specs of the mandatory objects.
import type * as api from "../../../../api/generated/types.ts";
import { dnsLabelProblems, dnsSubdomainProblems } from "../../../../api/names.ts";
import { nameOf } from "../cells.ts";
import type { Decoded, DecodedObject } from "../decoding/decoded.ts";
import { duplicate, type FieldError, forbidden, invalid, notSupported, required } from "../validation/field-error.ts";
import { type Errors, isSet, requireNonEmpty, addInvalidErrors } from "../validation/rules.ts";

type FlowSchema = DecodedObject<api.FlowSchema>;
type PriorityLevel = DecodedObject<api.PriorityLevelConfiguration>;

/** Source: FlowSchemaMaxMatchingPrecedence. */
const PRECEDENCE_MAX = 10_000;

export function validateFlowSchema(schema: FlowSchema): readonly FieldError[] {
  const errors: Errors = [];
  const { matchingPrecedence = 0, distinguisherMethod, priorityLevelConfiguration, rules = [] } = schema.spec ?? {};
  const path = "spec.matchingPrecedence";
  if (matchingPrecedence <= 0) errors.push(invalid(path, matchingPrecedence, "must be a positive value"));
  if (matchingPrecedence > PRECEDENCE_MAX)
    errors.push(invalid(path, matchingPrecedence, `must not be greater than ${PRECEDENCE_MAX}`));
  if (matchingPrecedence === 1 && nameOf(schema) !== "exempt")
    errors.push(invalid(path, 1, "only the schema named 'exempt' may have matchingPrecedence 1"));
  const methods = ["ByNamespace", "ByUser"];
  if (distinguisherMethod !== undefined && !methods.includes(distinguisherMethod.type ?? "")) {
    const found = { Type: distinguisherMethod.type ?? "" };
    errors.push(notSupported("spec.distinguisherMethod.type", found, methods));
  }
  const level = priorityLevelConfiguration?.name;
  if (isSet(level))
    addInvalidErrors(dnsSubdomainProblems(level), level, "spec.priorityLevelConfiguration.name", errors);
  else errors.push(required("spec.priorityLevelConfiguration.name", "must reference a priority level"));
  for (const [index, rule] of rules.entries()) validateRule(rule, `spec.rules[${index}]`, errors);
  return errors;
}

type Rule = Decoded<api.PolicyRulesWithSubjects>;

function validateRule(rule: Rule, path: string, errors: Errors): void {
  const { resourceRules = [], nonResourceRules = [] } = rule;
  const subjects = rule.subjects ?? [];
  for (const [index, subject] of subjects.entries()) validateSubject(subject, `${path}.subjects[${index}]`, errors);
  if (subjects.length === 0) errors.push(required(`${path}.subjects`, "subjects must contain at least one value"));
  if (resourceRules.length === 0 && nonResourceRules.length === 0) {
    errors.push(required(path, "at least one of resourceRules and nonResourceRules has to be non-empty"));
  }
  for (const [index, resourceRule] of resourceRules.entries())
    validateResources(resourceRule, `${path}.resourceRules[${index}]`, errors);
  for (const [index, urlRule] of nonResourceRules.entries())
    validateUrls(urlRule, `${path}.nonResourceRules[${index}]`, errors);
}

type Subject = Decoded<api.FlowSubject>;

const SUBJECT_FIELDS = [
  ["ServiceAccount", "serviceAccount"],
  ["User", "user"],
  ["Group", "group"],
] as const;

function validateSubject(subject: Subject, path: string, errors: Errors): void {
  const subjectField = SUBJECT_FIELDS.find(([kind]) => kind === subject.kind);
  if (subjectField === undefined) {
    errors.push(notSupported(`${path}.kind`, subject.kind ?? "", ["Group", "ServiceAccount", "User"]));
    return;
  }
  const [kind, key] = subjectField;
  if (subject[key] === undefined)
    errors.push(required(`${path}.${key}`, `${key} is required when subject kind is '${kind}'`));
  else {
    requireNonEmpty(subject[key].name, `${path}.${key}.name`, errors);
    if (key === "serviceAccount") validateAccount(subject, `${path}.serviceAccount`, errors);
  }
  for (const [otherKind, other] of SUBJECT_FIELDS) {
    if (other === key || subject[other] === undefined) continue;
    errors.push(forbidden(`${path}.${other}`, `${other} is forbidden when subject kind is not '${otherKind}'`));
  }
}

function validateAccount({ serviceAccount }: Subject, path: string, errors: Errors): void {
  const { name = "", namespace = "" } = serviceAccount ?? {};
  if (name !== "" && name !== "*") addInvalidErrors(dnsSubdomainProblems(name), name, `${path}.name`, errors);
  if (namespace === "") errors.push(required(`${path}.namespace`, "must specify namespace for service account"));
  else addInvalidErrors(dnsLabelProblems(namespace), namespace, `${path}.namespace`, errors);
}

/** Printed sorted. Source: supportedVerbs. */
const verbs = ["create", "delete", "deletecollection", "get", "list", "patch", "proxy", "update", "watch"];

function validateVerbs(list: readonly string[] | undefined, path: string, errors: Errors): void {
  const values = list ?? [];
  if (values.length === 0) errors.push(required(path, "verbs must contain at least one value"));
  else if (values.includes("*")) validateWildcardIsAlone(values, path, { what: "verbs", errors });
  else if (values.some((verb) => !verbs.includes(verb))) errors.push(notSupported(path, values, verbs));
}

interface WildcardContext {
  readonly what: string;
  readonly errors: Errors;
}

function validateWildcardIsAlone(values: readonly string[], path: string, { what, errors }: WildcardContext): void {
  if (values.length > 1 && values.includes("*"))
    errors.push(invalid(path, values, `if '*' is present, must not specify other ${what}`));
}

function validateResources(rule: Decoded<api.ResourcePolicyRule>, path: string, errors: Errors): void {
  validateVerbs(rule.verbs, `${path}.verbs`, errors);
  const namespaces = rule.namespaces ?? [];
  const apiGroups = rule.apiGroups ?? [];
  const resources = rule.resources ?? [];
  if (apiGroups.length === 0)
    errors.push(required(`${path}.apiGroups`, "resource rules must supply at least one api group"));
  validateWildcardIsAlone(apiGroups, `${path}.apiGroups`, { what: "api groups", errors });
  if (resources.length === 0)
    errors.push(required(`${path}.resources`, "resource rules must supply at least one resource"));
  validateWildcardIsAlone(resources, `${path}.resources`, { what: "resources", errors });
  const at = `${path}.namespaces`;
  if (namespaces.length === 0 && rule.clusterScope !== true) {
    errors.push(required(at, "resource rules that are not cluster scoped must supply at least one namespace"));
  } else if (namespaces.includes("*")) validateWildcardIsAlone(namespaces, at, { what: "namespaces", errors });
  else
    for (const [index, namespace] of namespaces.entries())
      for (const problem of dnsLabelProblems(namespace))
        errors.push(
          invalid(`${at}[${index}]`, namespace, `each member of this list must be '*' or a DNS-1123 label; ${problem}`),
        );
}

function validateUrls(rule: Decoded<api.NonResourcePolicyRule>, path: string, errors: Errors): void {
  validateVerbs(rule.verbs, `${path}.verbs`, errors);
  const urls = rule.nonResourceURLs ?? [];
  const at = `${path}.nonResourceURLs`;
  if (urls.length === 0) errors.push(required(at, "nonResourceURLs must contain at least one value"));
  else if (urls.includes("*")) validateWildcardIsAlone(urls, at, { what: "non-resource URLs", errors });
  else
    for (const [index, url] of urls.entries()) {
      const problem = urlProblem(url);
      if (problem !== undefined) errors.push(invalid(`${at}[${index}]`, url, problem));
    }
}

function urlProblem(url: string): string | undefined {
  if (url === "") return "must not be empty";
  if (url === "/") return undefined;
  if (!url.startsWith("/")) return "must start with slash";
  if (url.includes(" ")) return "must not contain white-space";
  if (url.includes("//")) return "must not contain double slash";
  const stars = url.split("*").length - 1;
  return stars > 1 || (stars === 1 && !url.endsWith("/*")) ? "wildcard can only do suffix matching" : undefined;
}

export function validateStatus({ status }: FlowSchema | PriorityLevel): readonly FieldError[] {
  const errors: Errors = [];
  const seen = new Set<string>();
  for (const [index, { type = "" }] of (status?.conditions ?? []).entries()) {
    const path = `status.conditions[${index}].type`;
    if (seen.has(type)) errors.push(duplicate(path, type));
    seen.add(type);
    requireNonEmpty(type, path, errors);
  }
  return errors;
}

export function validatePriorityLevel(level: PriorityLevel): readonly FieldError[] {
  const errors: Errors = [];
  const { type = "", limited, exempt } = level.spec ?? {};
  if ((nameOf(level) === "exempt") !== (type === "Exempt"))
    errors.push(invalid("spec.type", type, "must be 'Exempt' if and only if `name` is 'exempt'"));
  switch (type) {
    case "Exempt":
      if (limited !== undefined) errors.push(forbidden("spec.limited", "must be nil if the type is not Limited"));
      validateSeats(exempt?.nominalConcurrencyShares, "spec.exempt.nominalConcurrencyShares", errors);
      validatePercent(exempt?.lendablePercent, "spec.exempt.lendablePercent", errors);
      break;
    case "Limited":
      if (exempt !== undefined) errors.push(forbidden("spec.exempt", "must be nil if the type is Limited"));
      if (limited === undefined) errors.push(required("spec.limited", "must not be empty when type is Limited"));
      else validateLimited(limited, "spec.limited", errors);
      break;
    default:
      errors.push(notSupported("spec.type", type, ["Exempt", "Limited"]));
  }
  return errors;
}

function validatePercent(percent: number | undefined, path: string, errors: Errors): void {
  if (percent !== undefined && (percent < 0 || percent > 100))
    errors.push(invalid(path, percent, "must be between 0 and 100, inclusive"));
}

function validateSeats(shares: number | undefined, path: string, errors: Errors): void {
  if (shares !== undefined && shares < 0) errors.push(invalid(path, shares, "must be a non-negative integer"));
}

function validateLimited(limited: Decoded<api.LimitedPriorityLevelConfiguration>, path: string, errors: Errors): void {
  const { borrowingLimitPercent: borrowed, limitResponse = {} } = limited;
  validateSeats(limited.nominalConcurrencyShares, `${path}.nominalConcurrencyShares`, errors);
  const at = `${path}.limitResponse`;
  const { type = "", queuing } = limitResponse as Decoded<api.LimitResponse>;
  if (type === "Reject") {
    if (queuing !== undefined)
      errors.push(forbidden(`${at}.queuing`, "must be nil if limited.limitResponse.type is not Limited"));
  } else if (type === "Queue") {
    if (queuing === undefined)
      errors.push(required(`${at}.queuing`, "must not be empty if limited.limitResponse.type is Limited"));
    else validateQueuing(queuing, `${at}.queuing`, errors);
  } else errors.push(notSupported(`${at}.type`, type, ["Queue", "Reject"]));
  validatePercent(limited.lendablePercent, `${path}.lendablePercent`, errors);
  if (borrowed !== undefined && borrowed < 0)
    errors.push(invalid(`${path}.borrowingLimitPercent`, borrowed, "if specified, must be a non-negative integer"));
}

/** Source: priorityLevelConfigurationQueuingMaxQueues. */
const QUEUES_MAX = 10_000_000;
/** Source: MaxHashBits of the apiserver's sharding. */
const HASH_BITS_MAX = 60;

function validateQueuing(queuing: Decoded<api.QueuingConfiguration>, path: string, errors: Errors): void {
  const { queues = 0, handSize = 0, queueLengthLimit = 0 } = queuing;
  if (queueLengthLimit <= 0) errors.push(invalid(`${path}.queueLengthLimit`, queueLengthLimit, "must be positive"));
  if (queues <= 0) errors.push(invalid(`${path}.queues`, queues, "must be positive"));
  else if (queues > QUEUES_MAX)
    errors.push(invalid(`${path}.queues`, queues, `must not be greater than ${QUEUES_MAX}`));
  if (handSize <= 0) errors.push(invalid(`${path}.handSize`, handSize, "must be positive"));
  else if (handSize > queues)
    errors.push(invalid(`${path}.handSize`, handSize, `should not be greater than queues (${queues})`));
  else if (requiredEntropyBits(queues, handSize) > HASH_BITS_MAX) {
    const detail = `required entropy bits of deckSize ${queues} and handSize ${handSize} should not be greater than ${HASH_BITS_MAX}`;
    errors.push(invalid(`${path}.handSize`, handSize, detail));
  }
}

/** Returns the hash bits that shuffle sharding needs to pick `handSize` queues. Source: RequiredEntropyBits. */
function requiredEntropyBits(queues: number, handSize: number): number {
  if (queues === 1) return 0;
  // Each queue needs at least one bit, so the limit is already exceeded. Avoid computing a huge power.
  if (handSize > HASH_BITS_MAX) return handSize;
  return (BigInt(queues) ** BigInt(handSize) - 1n).toString(2).length;
}
