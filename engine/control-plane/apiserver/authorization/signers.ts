// Follows kubernetes v1.36 plugin/pkg/admission/certificates/util.go IsAuthorizedForSignerName.
import type { User } from "../registry/strategy.ts";
import type { ServerState } from "../state.ts";
import { authorize } from "./authorize.ts";

/** Whether the user may approve or sign for a signer, either by its name or by `DOMAIN/*`. */
export function mayUseSigner(
  state: ServerState,
  user: User,
  { verb, signer }: { readonly verb: "approve" | "sign"; readonly signer: string },
): boolean {
  const attributes = { user, verb, group: "certificates.k8s.io", resource: "signers", namespace: "" };
  const names = [signer, `${signer.split("/")[0]}/*`];
  return names.some((name) => authorize(state, { ...attributes, name }).isAllowed);
}
