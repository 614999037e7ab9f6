export function copyPath(source: string, target: string, options?: { readonly existing: "replace" | "keep" }): void;
export function removePath(path: string): void;
export function removeFile(path: string): void;
export function renamePath(source: string, target: string): void;
export interface WriteOptions {
  /** The mode of a file that is new or empty. */
  readonly mode?: number;
  readonly append?: boolean;
}
export const DRAFT_PREFIX: string;
export function writeAtomically(path: string, content: string | Uint8Array, options?: WriteOptions): void;
export function isDescriptor(path: string): boolean;
export function isUnwritable(error: unknown): boolean;
