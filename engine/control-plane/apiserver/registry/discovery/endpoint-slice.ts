// After kubernetes v1.36 pkg/registry/discovery/endpointslice/strategy.go, pkg/apis/discovery/validation/validation.go.
import type * as api from "../../../../api/generated/types.ts";
import { dnsLabelProblems, dnsSubdomainProblems, labelKeyProblems, labelValueProblems } from "../../../../api/names.ts";
import { isSemanticallyEqual } from "../../../../api/semantic-equal.ts";
import { age, nameOf } from "../cells.ts";
import type { Decoded, DecodedObject } from "../decoding/decoded.ts";
import { duplicate, type FieldError, invalid, notSupported, required, tooMany } from "../validation/field-error.ts";
import { isIpv4, isIpv6, validateCanonicalIp, validateIp, validateNonSpecialIp } from "../validation/ip-address.ts";
import { ipWarnings } from "../validation/ip-warnings.ts";
import { kindStrategy } from "../kind-strategy.ts";
import { validateImmutable, validateLabels } from "../metadata.ts";
import { protocols } from "../pod/protocols.ts";
import { type Errors, isSet, requireOneOf, addInvalidErrors } from "../validation/rules.ts";
import { mapShared, withDefaults, withField, withParts } from "../copy-on-write.ts";
import type { Strategy } from "../strategy.ts";

type Slice = DecodedObject<api.EndpointSlice>;
type Endpoint = Decoded<api.Endpoint>;
type Port = Decoded<api.DiscoveryEndpointPort>;

export const endpointSlices: Strategy<Slice> = kindStrategy<Slice>({
  place: ["discovery.k8s.io", "v1", "endpointslices"],
  generationOf: ["metadata.labels", "endpoints", "ports", "addressType"],
  defaults: (slice) => withParts(slice, { ports: (list) => mapShared(list ?? [], defaultPort) }),
  prepareForCreate: withoutTopology,
  prepareForUpdate: (slice, old) =>
    isSemanticallyEqual(slice.endpoints, old.endpoints) ? slice : withoutTopology(slice),
  validate,
  validateUpdate: (slice, old) => {
    const errors: Errors = [];
    const isSame = slice.endpoints === old.endpoints || isSemanticallyEqual(slice.endpoints, old.endpoints);
    if (!isSame || slice.ports !== old.ports || slice.addressType !== old.addressType) {
      errors.push(...validate(isSame ? withField(slice, "endpoints", undefined) : slice));
    }
    validateImmutable(slice.addressType, old.addressType, "addressType", errors);
    return errors;
  },
  warnings,
  cells: (slice, now) => [
    nameOf(slice),
    slice.addressType ?? "",
    portsCell(slice.ports),
    endpointsCell(slice.endpoints),
    age(slice, now),
  ],
});

/** Drops `deprecatedTopology`, which only the beta API could set. Source: strategy.go dropTopologyOnV1. */
function withoutTopology(slice: Slice): Slice {
  return withParts(slice, {
    endpoints: (list) => list && mapShared(list, (endpoint) => withField(endpoint, "deprecatedTopology", undefined)),
  });
}

function warnings({ addressType, endpoints }: Slice): readonly string[] {
  if (addressType === "FQDN") return ["spec.addressType: FQDN endpoints are deprecated"];
  return (endpoints ?? []).flatMap(({ addresses }, index) =>
    (addresses ?? []).flatMap((address, at) => ipWarnings(address, `endpoints[${index}].addresses[${at}]`)),
  );
}

function defaultPort(port: Port): Port {
  return withDefaults(withField(port, "name", port.name ?? ""), { protocol: "TCP" });
}

/** Source: maxTopologyLabels, maxEndpoints, maxPorts, maxAddresses. */
const TOPOLOGY_MAX = 16;
const ENDPOINTS_MAX = 1000;
const PORTS_MAX = 20_000;
const ADDRESSES_MAX = 100;

function validate(slice: Slice): readonly FieldError[] {
  const errors: Errors = [];
  const { addressType = "", endpoints = [], ports = [] } = slice;
  requireOneOf(addressType, ["FQDN", "IPv4", "IPv6"], "addressType", errors);
  validatePorts(ports ?? [], errors);
  const list = endpoints ?? [];
  if (list.length > ENDPOINTS_MAX) return [...errors, tooMany("endpoints", list.length, ENDPOINTS_MAX)];
  for (const [index, endpoint] of list.entries())
    validateEndpoint(endpoint, addressType, `endpoints[${index}]`, errors);
  return errors;
}

function validateEndpoint(endpoint: Endpoint, type: string, path: string, errors: Errors): void {
  const addresses = endpoint.addresses ?? [];
  if (addresses.length === 0) errors.push(required(`${path}.addresses`, "must contain at least 1 address"));
  else if (addresses.length > ADDRESSES_MAX) errors.push(tooMany(`${path}.addresses`, addresses.length, ADDRESSES_MAX));
  for (const [index, address] of addresses.entries())
    validateAddress(address, type, { list: `${path}.addresses`, index, errors });
  const { nodeName, hostname, deprecatedTopology } = endpoint;
  if (nodeName !== undefined) addInvalidErrors(dnsSubdomainProblems(nodeName), nodeName, `${path}.nodeName`, errors);
  const labels = Object.keys(deprecatedTopology ?? {}).length;
  if (labels > TOPOLOGY_MAX) errors.push(tooMany(`${path}.deprecatedTopology`, labels, TOPOLOGY_MAX));
  validateLabels(deprecatedTopology, `${path}.deprecatedTopology`, errors);
  if (hostname !== undefined) addInvalidErrors(dnsLabelProblems(hostname), hostname, `${path}.hostname`, errors);
  validateHints(endpoint, path, errors);
}

interface AddressContext {
  readonly list: string;
  readonly index: number;
  readonly errors: Errors;
}

function validateAddress(address: string, type: string, { list, index, errors }: AddressContext): void {
  const path = `${list}[${index}]`;
  if (type === "FQDN") return validateFullDomain(address, path, errors);
  if (type !== "IPv4" && type !== "IPv6") return;
  const ipErrors: Errors = [];
  if (type === "IPv4") validateIp(address, path, ipErrors);
  else validateCanonicalIp(address, path, ipErrors);
  if (ipErrors.length > 0) return void errors.push(...ipErrors);
  const matchesFamily = type === "IPv4" ? isIpv4(address) : isIpv6(address);
  if (!matchesFamily) errors.push(invalid(list, address, `must be an ${type} address`));
  validateNonSpecialIp(address, path, errors);
}

/** Reports only the first error. Source: IsFullyQualifiedDomainName. */
function validateFullDomain(text: string, path: string, errors: Errors): void {
  if (text === "") return void errors.push(required(path));
  const name = text.endsWith(".") ? text.slice(0, -1) : text;
  const problems = dnsSubdomainProblems(name);
  const labels = name.split(".");
  const invalidLabel = labels.find((label) => dnsLabelProblems(label).length > 0);
  if (problems.length > 0) errors.push(invalid(path, name, problems.join(",")));
  else if (labels.length < 2)
    errors.push(invalid(path, name, "should be a domain with at least two segments separated by dots"));
  else if (invalidLabel !== undefined)
    errors.push(invalid(path, invalidLabel, dnsLabelProblems(invalidLabel).join(",")));
}

/** Source: maxZoneHints, maxNodeHints. */
const HINTS_MAX = 8;

function validateHints({ hints }: Endpoint, path: string, errors: Errors): void {
  for (const key of ["forZones", "forNodes"] as const) {
    const list = hints?.[key] ?? [];
    const at = `${path}.hints.${key}`;
    if (list.length > HINTS_MAX) return void errors.push(tooMany(at, list.length, HINTS_MAX));
    const seen = new Set<string>();
    for (const [index, { name = "" }] of list.entries()) {
      if (seen.has(name)) errors.push(duplicate(`${at}[${index}].name`, name));
      seen.add(name);
      addInvalidErrors(
        key === "forZones" ? labelValueProblems(name) : dnsSubdomainProblems(name),
        name,
        `${at}[${index}].name`,
        errors,
      );
    }
  }
}

function validatePorts(ports: readonly Port[], errors: Errors): void {
  if (ports.length > PORTS_MAX) return void errors.push(tooMany("ports", ports.length, PORTS_MAX));
  const names = new Set<string>();
  for (const [index, { name = "", protocol, appProtocol }] of ports.entries()) {
    const path = `ports[${index}]`;
    if (isSet(name)) addInvalidErrors(dnsLabelProblems(name), name, `${path}.name`, errors);
    if (names.has(name)) errors.push(duplicate(`${path}.name`, name));
    names.add(name);
    if (protocol === undefined) errors.push(required(`${path}.protocol`));
    else if (!protocols.includes(protocol)) errors.push(notSupported(`${path}.protocol`, protocol, protocols));
    if (appProtocol !== undefined)
      addInvalidErrors(labelKeyProblems(appProtocol), appProtocol, `${path}.appProtocol`, errors);
  }
}

/** How many are shown. Source: printers.go formatDiscoveryPorts. */
const SHOWN_MAX = 3;

function truncatedList(list: readonly string[]): string {
  const text = list.slice(0, SHOWN_MAX).join(",");
  if (list.length > SHOWN_MAX) return `${text} + ${list.length - SHOWN_MAX} more...`;
  return text === "" ? "<unset>" : text;
}

function portsCell(ports: readonly Port[] | null | undefined): string {
  return truncatedList((ports ?? []).map(({ port, name }) => (port === undefined ? (name ?? "*") : String(port))));
}

function endpointsCell(endpoints: readonly Endpoint[] | null | undefined): string {
  return truncatedList((endpoints ?? []).flatMap(({ addresses = [] }) => addresses ?? []));
}
