// After kubernetes v1.36 pkg/apis/core/validation/validation.go validateAzureDisk.
import { notSupported, required } from "../validation/field-error.ts";
import { type Errors, validateOptionalEnum } from "../validation/rules.ts";

type Source = Readonly<Record<string, unknown>>;

const MANAGED = "/subscriptions/{sub-id}/resourcegroups/{group-name}/providers/microsoft.compute/disks/{disk-id}";
const BLOB = "https://{account-name}.blob.core.windows.net/{container-name}/{disk-name}.vhd";

/** A managed disk is identified by a resource ID, and any other disk by a blob URL. */
export function validateDisk(source: Source, path: string, errors: Errors): void {
  const { diskName = "", cachingMode, kind } = source as Readonly<Record<string, string | undefined>>;
  const uri = String(source["diskURI"] ?? "");
  if (diskName === "") errors.push(required(`${path}.diskName`));
  if (uri === "") errors.push(required(`${path}.diskURI`));
  validateOptionalEnum(cachingMode, ["None", "ReadOnly", "ReadWrite"], `${path}.cachingMode`, errors);
  validateOptionalEnum(kind, ["Dedicated", "Managed", "Shared"], `${path}.kind`, errors);
  if (kind === undefined) return;
  const [start, form] = kind === "Managed" ? ["/subscriptions/", MANAGED] : ["https://", BLOB];
  if (!uri.startsWith(start)) errors.push(notSupported(`${path}.diskURI`, uri, [form]));
}
