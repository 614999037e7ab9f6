// Delete all cannot reach what another tab has in memory or in `sessionStorage`, and that tab may be asleep. So it leaves
// a new mark, and a tab uses only what it has kept under the present one.
import { ignoreErrors } from "./ignore-errors.ts";

export const DELETION_KEY = "workbook.deleted";

/** Empty until the first deletion. */
export function deletionMark(storage?: Pick<Storage, "getItem">): string {
  return ignoreErrors(() => (storage ?? localStorage).getItem(DELETION_KEY)) ?? "";
}
