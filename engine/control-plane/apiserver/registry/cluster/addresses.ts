// After kubernetes v1.36 pkg/registry/networking/{ipaddress,servicecidr}/strategy.go, pkg/apis/networking/validation/validation.go.
import type * as api from "../../../../api/generated/types.ts";
import { dnsSubdomainProblems, pathSegmentProblems } from "../../../../api/names.ts";
import { isSemanticallyEqual } from "../../../../api/semantic-equal.ts";
import { age, nameOf } from "../cells.ts";
import type { Decoded, DecodedObject } from "../decoding/decoded.ts";
import { type FieldError, invalid, required } from "../validation/field-error.ts";
import { goStruct } from "../decoding/go-struct.ts";
import { isCidr, validateCanonicalCidr, validateCanonicalIp } from "../validation/ip-address.ts";
import { kindStrategy } from "../kind-strategy.ts";
import { type Errors, isSet, addInvalidErrors } from "../validation/rules.ts";
import type { Strategy } from "../strategy.ts";

type IpAddress = DecodedObject<api.IPAddress>;
type ServiceCidr = DecodedObject<api.ServiceCIDR>;

const IMMUTABLE = "field is immutable";

export const ipAddresses: Strategy<IpAddress> = kindStrategy<IpAddress>({
  place: ["networking.k8s.io", "v1", "ipaddresses"],
  nameRule: (name) => {
    const errors: Errors = [];
    validateCanonicalIp(name, "", errors);
    return errors.map(({ detail }) => detail);
  },
  validate: (address) => {
    const errors: Errors = [];
    const parent = address.spec?.parentRef;
    if (parent === undefined || parent === null) return [required("spec.parentRef")];
    const { group = "", namespace = "" } = parent;
    if (group !== "") addInvalidErrors(dnsSubdomainProblems(group), group, "spec.parentRef.group", errors);
    for (const key of ["resource", "name"] as const) {
      const value = parent[key] ?? "";
      if (value === "") errors.push(required(`spec.parentRef.${key}`));
      else addInvalidErrors(pathSegmentProblems(value), value, `spec.parentRef.${key}`, errors);
    }
    addInvalidErrors(pathSegmentProblems(namespace), namespace, "spec.parentRef.namespace", errors);
    return errors;
  },
  validateUpdate: (address, old) => {
    const parent = address.spec?.parentRef;
    if (isSemanticallyEqual(parent, old.spec?.parentRef)) return [];
    return [invalid("spec.parentRef", goStruct("ParentReference", parent ?? undefined), IMMUTABLE)];
  },
  cells: (address, now) => [nameOf(address), parentCell(address.spec?.parentRef ?? undefined), age(address, now)],
});

/** `services/default/web`. */
function parentCell(parent: Decoded<api.ParentReference> | undefined): string {
  if (parent === undefined) return "<none>";
  const { resource = "", group, namespace, name = "" } = parent;
  const kind = (isSet(group) ? `${resource}.${group}` : resource).toLowerCase();
  return isSet(namespace) ? `${kind}/${namespace}/${name}` : `${kind}/${name}`;
}

function familyOf(range = ""): "IPv4" | "IPv6" {
  return range.includes(":") ? "IPv6" : "IPv4";
}

export const serviceCidrs: Strategy<ServiceCidr> = kindStrategy<ServiceCidr>({
  place: ["networking.k8s.io", "v1", "servicecidrs"],
  validate: (serviceCidr) => validateCidrs(serviceCidr.spec?.cidrs ?? []),
  validateUpdate: (serviceCidr, old) => validateCidrsUpdate(serviceCidr.spec?.cidrs ?? [], old.spec?.cidrs ?? []),
  cells: (serviceCidr, now) => [nameOf(serviceCidr), (serviceCidr.spec?.cidrs ?? []).join(","), age(serviceCidr, now)],
});

const PATH = "spec.cidrs";

function validateCidrs(ranges: readonly string[]): readonly FieldError[] {
  if (ranges.length === 0) return [required(PATH, "at least one CIDR required")];
  if (ranges.length > 2)
    return [invalid(PATH, goStruct("ServiceCIDRSpec", { cidrs: ranges }), "may only hold up to 2 values")];
  const errors: Errors = [];
  for (const [index, range] of ranges.entries()) validateCanonicalCidr(range, `${PATH}[${index}]`, errors);
  if (ranges.length === 2 && ranges.every(isCidr) && familyOf(ranges[0]) === familyOf(ranges[1])) {
    const detail = "may specify no more than one IP for each IP family, i.e 192.168.0.0/24 and 2001:db8::/64";
    errors.push(invalid(PATH, ranges, detail));
  }
  return errors;
}

/** CIDRs are immutable, except that a second one may be added. */
function validateCidrsUpdate(ranges: readonly string[], old: readonly string[]): readonly FieldError[] {
  const addsSecondCidr = old.length === 1 && ranges.length === 2;
  if (ranges.length !== old.length && !addsSecondCidr) return [invalid(PATH, ranges, IMMUTABLE)];
  const changed = old.flatMap((range, index) =>
    range === ranges[index] ? [] : [invalid(`${PATH}[${index}]`, ranges[index], IMMUTABLE)],
  );
  return addsSecondCidr ? [...changed, ...validateCidrs(ranges)] : changed;
}
