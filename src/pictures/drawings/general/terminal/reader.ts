import type { Reader } from "../../contract.ts";

/** Every snapshot has the commands of its run. */
export const terminalReader: Reader<"terminal", null> = { read: () => ({ data: null }) };
