// After kubernetes v1.36 pkg/apis/core/validation/validation.go ValidateContainerStateTransition, validateContainerStatusUsers,
// validateContainerStatusAllocatedResourcesStatus; not modelled: extended resources that come from claims.
import type * as api from "../../../../api/generated/types.ts";
import { restartsAfterExit } from "../../../../api/restart-policy.ts";
import type { Decoded } from "../decoding/decoded.ts";
import { duplicate, forbidden, invalid, notSupported } from "../validation/field-error.ts";
import { type Errors, requireInRange, validateId } from "../validation/rules.ts";
import type { Container, PodSpec } from "./scope.ts";

type Status = Decoded<api.ContainerStatus>;

/** The statuses of one list of containers. */
export interface ContainerStatusUpdate {
  readonly now: readonly Status[] | undefined;
  readonly before: readonly Status[] | undefined;
  /** Ephemeral containers never restart, so their specs are not needed. */
  readonly containers: readonly Container[] | "ephemeral";
  readonly path: string;
}

/** A container that has ended and may not restart stays ended. */
export function validateTransitions(
  { now, before, containers, path }: ContainerStatusUpdate,
  spec: PodSpec,
  errors: Errors,
): void {
  if (now === before || (containers !== "ephemeral" && mayAllRestart(spec))) return;
  for (const [index, { name, state }] of (before ?? []).entries()) {
    const exitCode = state?.terminated?.exitCode;
    if (exitCode === undefined) continue;
    if (!(now ?? []).some((status) => status.name === name && status.state?.terminated === undefined)) continue;
    const container = containers === "ephemeral" ? undefined : containers.find((candidate) => candidate.name === name);
    if (container !== undefined && restartsAfterExit(container, spec.restartPolicy, exitCode)) continue;
    errors.push(forbidden(`${path}[${index}].state`, "may not be transitioned to non-terminated state"));
  }
}

/** The runtime may report any Linux user ID. Source: math.MaxUint32. */
const UINT32_MAX = 4_294_967_295;

export function validateUsers({ now, path }: ContainerStatusUpdate, os: string, errors: Errors): void {
  for (const [index, { user }] of (now ?? []).entries()) {
    if (user?.linux === undefined) continue;
    const at = `${path}[${index}].user.linux`;
    if (os === "windows") errors.push(forbidden(at, "cannot be set for a windows pod"));
    if (os !== "linux") continue;
    const { uid = 0, gid, supplementalGroups = [] } = user.linux;
    requireInRange(uid, [0, UINT32_MAX], `${at}.uid`, errors);
    validateId(gid, `${at}.gid`, errors);
    for (const [number, group] of supplementalGroups.entries())
      validateId(group, `${at}.supplementalGroups[${number}]`, errors);
  }
}

type Allocated = NonNullable<Status["allocatedResourcesStatus"]>[number];

/** Validates the reported health of each container's allocated devices. */
export function validateAllocated({ now, containers, path }: ContainerStatusUpdate, errors: Errors): void {
  for (const [index, { name, allocatedResourcesStatus = [] }] of (now ?? []).entries()) {
    const at = `${path}[${index}].allocatedResourcesStatus`;
    if (containers === "ephemeral") {
      if (allocatedResourcesStatus.length > 0) errors.push(forbidden(at, "must not be specified in container status"));
      continue;
    }
    const container = containers.find((candidate) => candidate.name === name);
    for (const [number, resource] of allocatedResourcesStatus.entries()) {
      const detail = container === undefined ? undefined : unrequestedResourceProblem(resource.name ?? "", container);
      if (detail !== undefined) errors.push(invalid(`${at}[${number}].name`, resource.name ?? "", detail));
      validateHealth(resource, `${at}[${number}].resources`, errors);
    }
  }
}

const CLAIM = "claim:";

function unrequestedResourceProblem(name: string, { resources }: Container): string | undefined {
  if (!name.startsWith(CLAIM)) {
    return resources?.requests?.[name] === undefined
      ? "must match one of the container's resource requests"
      : undefined;
  }
  const names = (resources?.claims ?? []).map(
    (claim) => `${CLAIM}${claim.name ?? ""}${(claim.request ?? "") === "" ? "" : `/${claim.request}`}`,
  );
  return names.includes(name)
    ? undefined
    : "must match one of the container's resource claims as 'claim:<claimName>/<requestName>' when container.resources.claims[*].request is set or 'claim:<claimName>' when it is empty";
}

function validateHealth({ resources = [] }: Allocated, path: string, errors: Errors): void {
  const healthValues = ["Healthy", "Unhealthy", "Unknown"];
  const seen = new Set<string>();
  for (const [index, { health = "", resourceID = "" }] of resources.entries()) {
    if (!healthValues.includes(health)) errors.push(notSupported(`${path}[${index}].health`, health, healthValues));
    if (seen.has(resourceID)) errors.push(duplicate(`${path}[${index}].resourceID`, resourceID));
    seen.add(resourceID);
  }
}

/** A rule of any container may start all of them again. */
function mayAllRestart({ containers = [], initContainers = [] }: PodSpec): boolean {
  return [...containers, ...initContainers].some(
    ({ restartPolicyRules }) => restartPolicyRules?.some(({ action }) => action === "RestartAllContainers") === true,
  );
}
