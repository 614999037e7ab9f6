// After kubernetes v1.36 pkg/registry/core/serviceaccount/strategy.go.
import type * as api from "../../../../api/generated/types.ts";
import { age, nameOf } from "../cells.ts";
import type { DecodedObject } from "../decoding/decoded.ts";
import { kindStrategy } from "../kind-strategy.ts";
import { mapShared, withParts } from "../copy-on-write.ts";
import type { Strategy } from "../strategy.ts";

type ServiceAccount = DecodedObject<api.ServiceAccount>;

const MOUNTABLE = "kubernetes.io/enforce-mountable-secrets";
const MOUNTABLE_WARNING = `metadata.annotations[${MOUNTABLE}]: deprecated in v1.32+; prefer separate namespaces to isolate access to mounted secrets`;

export const serviceAccounts: Strategy<ServiceAccount> = kindStrategy<ServiceAccount>({
  place: ["", "v1", "serviceaccounts"],
  prepareForCreate: withPlainReferences,
  prepareForUpdate: withPlainReferences,
  validate: () => [],
  warnings: ({ metadata }, old) => {
    const isNew = old?.metadata.annotations?.[MOUNTABLE] === undefined;
    return isNew && metadata.annotations?.[MOUNTABLE] !== undefined ? [MOUNTABLE_WARNING] : [];
  },
  cells: (account, now) => [nameOf(account), age(account, now)],
});

/** Strips each Secret reference down to its name. */
function withPlainReferences(account: ServiceAccount): ServiceAccount {
  return withParts(account, {
    secrets: (list) =>
      mapShared(list, (reference) => {
        const { name } = reference;
        if (Object.keys(reference).every((key) => key === "name")) return reference;
        return name === undefined ? {} : { name };
      }),
  });
}
