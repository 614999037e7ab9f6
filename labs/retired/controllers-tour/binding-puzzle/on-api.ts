import { apiRule, ruleFailure } from "../../../checks/objects.ts";
import { quantityOf } from "../../../model/quantity.ts";
import type { ApiRule, ObjectPlace, ObjectReader } from "../../../model/lab.ts";
import { phrase } from "../../../model/phrase.ts";

const ARCHIVE: ObjectPlace = { plural: "persistentvolumeclaims", name: "archive" };
const ARCHIVE_SIZE = "60Gi";
const LARGEST_VOLUME_SIZE = "100Gi";

interface Claim {
  readonly spec?: {
    readonly storageClassName?: string;
    readonly accessModes?: readonly string[];
    readonly resources?: { readonly requests?: Readonly<Record<string, string>> };
  };
}

function specIn(read: ObjectReader): NonNullable<Claim["spec"]> {
  return (read(ARCHIVE) as Claim | undefined)?.spec ?? {};
}

function bytesOf(amount: string): number {
  return quantityOf(amount, "bytes") ?? 0;
}

export const requestsEnoughStorage: ApiRule = apiRule([ARCHIVE], (read) => {
  const requested = specIn(read).resources?.requests?.["storage"] ?? "0";
  return bytesOf(requested) >= bytesOf(ARCHIVE_SIZE) ? undefined : ruleFailure("size", { asked: requested });
});

/** The checks that can be judged from the manifest alone. */
export const onApi: Readonly<Record<string, ApiRule>> = {
  size: requestsEnoughStorage,
  bound: apiRule([ARCHIVE], (read) => {
    const { storageClassName = "", accessModes = [], resources } = specIn(read);
    if (storageClassName !== "disks")
      return ruleFailure("bound/class", { class: storageClassName || phrase("no-class") });
    const areModesSupported = accessModes.every((mode) => mode === "ReadWriteOnce");
    const fitsLargestVolume = bytesOf(resources?.requests?.["storage"] ?? "0") <= bytesOf(LARGEST_VOLUME_SIZE);
    return areModesSupported && fitsLargestVolume ? undefined : ruleFailure("bound");
  }),
};
