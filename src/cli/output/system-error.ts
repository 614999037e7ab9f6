import { getSystemErrorMap } from "node:util";

/** Returns the operating system's message for an error, such as "no such file or directory". */
export function systemErrorMessage(error: unknown): string {
  if (error instanceof Error && "errno" in error && typeof error.errno === "number")
    return getSystemErrorMap().get(error.errno)?.[1] ?? error.message;
  return error instanceof Error ? error.message : String(error);
}
