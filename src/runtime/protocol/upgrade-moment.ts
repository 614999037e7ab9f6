// Converts the moments of earlier releases as they are read, from storage, an export or a link.
import { isRecord } from "./record.ts";

type Fields = Readonly<Record<string, unknown>>;

/** Release 0.1.0 did not name its engine, and releases up to 0.11.0 kept a single replaced history. */
export function upgradeMoment(stored: Fields): Fields {
  const { engineVersion = "0.1.0", replaced } = stored;
  const isSingle = isRecord(replaced) && "moment" in replaced;
  return { ...stored, engineVersion, ...(isSingle ? { replaced: [replaced] } : {}) };
}
