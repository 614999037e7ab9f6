// Follows kubernetes v1.36 staging/src/k8s.io/apiserver/pkg/endpoints/filters/impersonation.go; not modeled: constrained impersonation.
import type { ApiRequest } from "../../../api/wire.ts";
import type { User } from "../registry/strategy.ts";
import { ANONYMOUS, AUTHENTICATED } from "./authenticate.ts";

/** The user to impersonate, and the permissions that the caller needs for that. */
export interface Impersonation {
  readonly user: User;
  readonly needs: readonly Permission[];
}

/** The verb `impersonate` on `users`, `serviceaccounts`, `groups`, `userextras/KEY` or `uids`. */
interface Permission {
  readonly group: string;
  readonly resource: string;
  readonly name: string;
  readonly namespace: string;
}

const ACCOUNT_PREFIX = "system:serviceaccount:";
const EXTRA_PREFIX = "impersonate-extra-";
const AUTHENTICATION = "authentication.k8s.io";

/** Parses the `impersonate-` headers. */
export function impersonationOf({ headers = {} }: ApiRequest): Impersonation | undefined {
  const name = headers["impersonate-user"] ?? "";
  if (name === "") return undefined;
  const requestedGroups = valuesIn(headers["impersonate-group"]);
  const uid = headers["impersonate-uid"] ?? "";
  const extra = extraIn(headers);
  return {
    user: {
      name,
      ...(uid === "" ? {} : { uid }),
      groups: groupsOf(name, requestedGroups),
      ...(Object.keys(extra).length === 0 ? {} : { extra }),
    },
    needs: [
      permissionForUser(name),
      ...requestedGroups.map((group) => permission("", "groups", group)),
      ...Object.entries(extra).flatMap(([key, values]) =>
        values.map((value) => permission(AUTHENTICATION, `userextras/${key}`, value)),
      ),
      ...(uid === "" ? [] : [permission(AUTHENTICATION, "uids", uid)]),
    ],
  };
}

function permission(group: string, resource: string, name: string): Permission {
  return { group, resource, name, namespace: "" };
}

function permissionForUser(name: string): Permission {
  if (!name.startsWith(ACCOUNT_PREFIX)) return permission("", "users", name);
  const [namespace, account = ""] = name.slice(ACCOUNT_PREFIX.length).split(":");
  return { group: "", resource: "serviceaccounts", name: account, namespace };
}

function groupsOf(name: string, requestedGroups: readonly string[]): readonly string[] {
  if (name === ANONYMOUS.name) return ["system:unauthenticated"];
  const [namespace] = name.slice(ACCOUNT_PREFIX.length).split(":");
  const accountGroups = name.startsWith(ACCOUNT_PREFIX)
    ? ["system:serviceaccounts", `system:serviceaccounts:${namespace}`]
    : [];
  const groups = requestedGroups.length > 0 ? requestedGroups : accountGroups;
  return groups.includes(AUTHENTICATED) ? groups : [...groups, AUTHENTICATED];
}

/** A repeated header arrives as one, with line breaks. A value may contain commas. */
function valuesIn(header = ""): readonly string[] {
  return header
    .split("\n")
    .map((value) => value.trim())
    .filter((value) => value !== "");
}

/** Reads the `impersonate-extra-KEY` headers, whose keys are lowercase and percent-encoded. */
function extraIn(headers: Readonly<Record<string, string>>): Readonly<Record<string, readonly string[]>> {
  const names = Object.keys(headers).filter((header) => header.startsWith(EXTRA_PREFIX));
  return Object.fromEntries(names.map((header) => [keyIn(header), valuesIn(headers[header])]));
}

function keyIn(header: string): string {
  const character = (_: string, digits: string): string => String.fromCodePoint(Number.parseInt(digits, 16));
  return header.slice(EXTRA_PREFIX.length).replaceAll(/%([0-9a-f]{2})/gi, character);
}
