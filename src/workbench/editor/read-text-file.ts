import { decodeText } from "../../runtime/own-files/decode.ts";

/** The same limit as in the editor. */
const BYTES_MAX = 1024 * 1024;

export type TextFile = { readonly kind: "text"; readonly text: string } | { readonly kind: "large" | "unreadable" };

/** The text of a single file that was dropped or chosen for an editor. */
export async function readTextFile(file: Blob): Promise<TextFile> {
  if (file.size > BYTES_MAX) return { kind: "large" };
  try {
    const { text, quality } = decodeText(new Uint8Array(await file.arrayBuffer()));
    return quality !== "exact" || text.includes("\0") ? { kind: "unreadable" } : { kind: "text", text };
  } catch {
    return { kind: "unreadable" }; // A directory.
  }
}
