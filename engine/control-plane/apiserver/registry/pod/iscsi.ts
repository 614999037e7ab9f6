// After kubernetes v1.36 pkg/apis/core/validation/validation.go validateISCSIVolumeSource, validateISCSIPersistentVolumeSource.
import { invalid, required } from "../validation/field-error.ts";
import { type Errors, requireInRange, isSet } from "../validation/rules.ts";
import type { VolumeSourceFields, VolumeSourceContext } from "./source-context.ts";

/** The pattern of an iSCSI name, by prefix. Source: iscsiInitiatorIqnRegex and its siblings. */
const NAME_PATTERNS: readonly (readonly [prefix: string, form: RegExp])[] = [
  ["iqn", /iqn\.\d{4}-\d{2}\.([A-Za-z0-9-.]+)(:[^,;*&$|\s]+)$/],
  ["eui", /^eui.[A-Za-z0-9]{16}$/],
  ["naa", /^naa.[A-Za-z0-9]{32}$/],
];

export function validateIscsi(source: VolumeSourceFields, path: string, context: VolumeSourceContext): void {
  const { errors, isPersistent } = context;
  const { targetPortal = "", iqn = "", lun = 0, initiatorName, secretRef } = source;
  if (targetPortal === "") errors.push(required(`${path}.targetPortal`));
  if (isPersistent) validateLength(source, `${path}.targetportal`, String(targetPortal), context);
  if (iqn === "") errors.push(required(`${path}.iqn`));
  else validateName(String(iqn), `${path}.iqn`, context);
  if (typeof lun === "number") requireInRange(lun, [0, 255], `${path}.lun`, errors);
  const hasChap = source["chapAuthDiscovery"] === true || source["chapAuthSession"] === true;
  if (hasChap && secretRef === undefined) errors.push(required(`${path}.secretRef`));
  if (isPersistent && secretRef !== undefined)
    validateSecret(secretRef as VolumeSourceFields, `${path}.secretRef.name`, errors);
  if (typeof initiatorName === "string") validateName(initiatorName, `${path}.initiatorname`, context);
  if (!isPersistent) validateLength(source, `${path.slice(0, path.lastIndexOf("."))}.name`, context.volume, context);
}

const JOINT_LENGTH_MAX = 64;

/** The node joins the volume name and the portal into one interface name, whose length is limited. */
function validateLength(
  source: VolumeSourceFields,
  path: string,
  reportedValue: string,
  { volume, errors }: VolumeSourceContext,
): void {
  const { targetPortal = "", initiatorName } = source;
  if (initiatorName === undefined || `${volume}:${String(targetPortal)}`.length <= JOINT_LENGTH_MAX) return;
  const detail = `Total length of <volume name>:<iscsi.targetPortal> must be under ${JOINT_LENGTH_MAX} characters if iscsi.initiatorName is specified.`;
  errors.push(invalid(path, reportedValue, detail));
}

function validateSecret({ name }: VolumeSourceFields, path: string, errors: Errors): void {
  if (!isSet(name as string | undefined)) errors.push(required(path));
}

function validateName(name: string, path: string, { errors, isPersistent }: VolumeSourceContext): void {
  const form = NAME_PATTERNS.find(([prefix]) => name.startsWith(prefix));
  if (form?.[1].test(name) === true) return;
  const isUnknown = form === undefined && !isPersistent;
  errors.push(
    invalid(path, name, isUnknown ? "must be valid format starting with iqn, eui, or naa" : "must be valid format"),
  );
}
