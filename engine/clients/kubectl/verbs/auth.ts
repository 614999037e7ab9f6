// After kubectl pkg/cmd/auth/cani.go, whoami.go.
import { describers } from "../describe/index.ts";
import { commandError } from "../../library/failure.ts";
import { boolFlag, isGiven, textFlag } from "../flags/flag-set.ts";
import { fieldsAt, list, rowsAt, text, textAt, type Fields } from "../../library/json.ts";
import { discover } from "../resources/discovery.ts";
import type { ResourceMapping } from "../resources/resource-mapping.ts";
import { printerOf } from "../printers/printer.ts";
import { TABLE_LAYOUT, tabulate } from "../../../foundations/formats/tabwriter.ts";
import { printStderr, print, printLine, send, warn, type Session, type CommandSteps } from "../session.ts";
import { unreachableIn } from "../unreachable.ts";

const VERBS = [
  "get",
  "list",
  "watch",
  "create",
  "update",
  "patch",
  "delete",
  "deletecollection",
  "use",
  "bind",
  "impersonate",
  "*",
  "approve",
  "sign",
  "escalate",
  "attest",
  "proxy",
];
const URL_VERBS = ["get", "put", "post", "head", "options", "delete", "patch", "*"];

export function* canI(session: Session): CommandSteps<number> {
  const { args, flags } = session;
  if (boolFlag(flags, "list")) {
    if (args.length > 0) throw commandError("list option must be specified with no arguments");
    if (boolFlag(flags, "quiet") || boolFlag(flags, "all-namespaces") || textFlag(flags, "subresource") !== "")
      throw commandError("list option can't be specified with neither quiet, all-namespaces nor subresource options");
    return yield* listRules(session);
  }
  const [verb = "", target = ""] = args;
  if (args.length !== 2)
    throw commandError(
      "you must specify two arguments: verb resource or verb resource/resourceName.\nSee 'kubectl auth can-i -h' for help and examples.",
    );
  if (target.startsWith("/") && textFlag(flags, "subresource") !== "")
    throw commandError("--subresource can not be used with NonResourceURL");
  const spec = target.startsWith("/") ? yield* urlSpec(verb, target) : yield* resourceSpec(session, verb, target);
  if (boolFlag(flags, "no-headers")) throw commandError("--no-headers cannot be set without --list specified");
  const body = {
    kind: "SelfSubjectAccessReview",
    apiVersion: "authorization.k8s.io/v1",
    metadata: {},
    spec,
    status: { allowed: false },
  };
  const response = yield* send(session, {
    method: "POST",
    path: "/apis/authorization.k8s.io/v1/selfsubjectaccessreviews",
    body,
  });
  const status = fieldsAt(response.body, "status");
  const isAllowed = status["allowed"] === true;
  if (!boolFlag(flags, "quiet")) yield* printLine(isAllowed ? "yes" : formatDenial(status));
  return isAllowed ? 0 : 1;
}

function formatDenial(status: Fields): string {
  const reason = textAt(status, "reason");
  const problem = textAt(status, "evaluationError");
  return `no${reason === "" ? "" : ` - ${reason}`}${problem === "" ? "" : ` - ${problem}`}`;
}

function* urlSpec(verb: string, path: string): CommandSteps<Fields> {
  if (!URL_VERBS.includes(verb)) yield* printStderr(`Warning: verb '${verb}' is not a known verb\n\n`);
  return { nonResourceAttributes: { path, verb } };
}

function* resourceSpec(session: Session, verb: string, target: string): CommandSteps<Fields> {
  const { flags, config } = session;
  const [resource, name = ""] = target.split("/");
  const mapping = yield* findMapping(session, resource);
  if (!VERBS.includes(verb)) yield* printStderr(`Warning: verb '${verb}' is not a known verb\n\n`);
  const namespace = boolFlag(flags, "all-namespaces") || mapping?.namespaced === false ? "" : config.namespace;
  const subresource = textFlag(flags, "subresource");
  return {
    resourceAttributes: {
      ...(namespace === "" ? {} : { namespace }),
      verb,
      ...(mapping === undefined || mapping.group === "" ? {} : { group: mapping.group }),
      resource: mapping?.plural ?? resource,
      ...(subresource === "" ? {} : { subresource }),
      ...(name === "" ? {} : { name }),
    },
  };
}

function* findMapping(session: Session, resource: string): CommandSteps<ResourceMapping | undefined> {
  if (resource === "*") return undefined;
  const mappings = yield* tryDiscover(session);
  const [name, ...group] = resource.toLowerCase().split(".");
  const found = mappings.find(
    (each) =>
      [each.plural, each.singular, ...each.shortNames].includes(name) &&
      (group.length === 0 || each.group === group.join(".")),
  );
  if (found === undefined) {
    yield* printStderr(
      group.length === 0
        ? `Warning: the server doesn't have a resource type '${resource}'\n\n`
        : `Warning: the server doesn't have a resource type '${name}' in group '${group.join(".")}'\n\n`,
    );
  } else if (!found.namespaced)
    yield* printStderr(
      `Warning: resource '${found.plural}' is not namespace scoped${found.group === "" ? "" : ` in group '${found.group}'`}\n\n`,
    );
  return found;
}

/** Returns no resources if the server is unreachable, so that can-i warns and still sends its review. */
function* tryDiscover(session: Session): CommandSteps<readonly ResourceMapping[]> {
  try {
    return yield* discover(session);
  } catch (caught) {
    if (unreachableIn(caught) === undefined) throw caught;
    return [];
  }
}

function* listRules(session: Session): CommandSteps<number> {
  const body = {
    kind: "SelfSubjectRulesReview",
    apiVersion: "authorization.k8s.io/v1",
    metadata: {},
    spec: { namespace: session.config.namespace },
    status: {},
  };
  const response = yield* send(session, {
    method: "POST",
    path: "/apis/authorization.k8s.io/v1/selfsubjectrulesreviews",
    body,
  });
  const status = fieldsAt(response.body, "status");
  if (textAt(status, "evaluationError") !== "")
    yield* warn(`the list may be incomplete: ${textAt(status, "evaluationError")}`);
  const rules = [...rowsAt(status, "resourceRules"), ...rowsAt(status, "nonResourceRules")];
  const headers = boolFlag(session.flags, "no-headers") ? "" : "Resources\tNon-Resource URLs\tResource Names\tVerbs\n";
  yield* print(tabulate(headers + describers.rules(rules).join(""), TABLE_LAYOUT));
  return 0;
}

export function* whoAmI(session: Session): CommandSteps<number> {
  const body = {
    kind: "SelfSubjectReview",
    apiVersion: "authentication.k8s.io/v1",
    metadata: {},
    status: { userInfo: {} },
  };
  const response = yield* send(session, {
    method: "POST",
    path: "/apis/authentication.k8s.io/v1/selfsubjectreviews",
    body,
  });
  const user = fieldsAt(response.body, "status", "userInfo");
  if (isGiven(session.flags, "output")) {
    const { kind, apiVersion } = body;
    const { username, uid, groups, extra } = user;
    const userInfo = Object.fromEntries(
      Object.entries({ username, uid, groups, extra }).filter(([, value]) => value !== undefined),
    );
    const printer = yield* printerOf(session, { order: "as-is" });
    const metadata = fieldsAt(response.body, "metadata");
    yield* print(printer.print({ kind, apiVersion, metadata, status: { userInfo } }));
    return 0;
  }
  const rows: string[] = [`Username\t${textAt(user, "username")}\n`];
  if (textAt(user, "uid") !== "") rows.push(`UID\t${textAt(user, "uid")}\n`);
  const groups = list(user["groups"]).map(text);
  if (groups.length > 0) rows.push(`Groups\t[${groups.join(" ")}]\n`);
  const extra = fieldsAt(user, "extra");
  for (const key of Object.keys(extra).toSorted())
    rows.push(`Extra: ${key}\t[${list(extra[key]).map(text).join(" ")}]\n`);
  yield* print(tabulate(`ATTRIBUTE\tVALUE\n${rows.join("")}`, TABLE_LAYOUT));
  return 0;
}
