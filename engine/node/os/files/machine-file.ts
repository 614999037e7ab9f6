/** A virtual file, whose content is generated on each read. */
export type MachineFile =
  /** `write` is present if the file can be written; it returns the error, if there is one. */
  | {
      readonly kind: "file";
      readonly text: string;
      readonly sizeBytes?: number;
      /** Why it cannot be opened. */
      readonly problem?: string;
      readonly write?: (text: string) => string | undefined;
    }
  | { readonly kind: "directory"; readonly names: readonly string[] }
  | { readonly kind: "link"; readonly target: string }
  | { readonly kind: "socket"; readonly problem: string }
  /** Its number is the pair that `ls -l` prints. */
  | {
      readonly kind: "device";
      readonly number: string;
      readonly mode?: number;
      readonly isBlock?: true;
      readonly problem?: string;
    };
