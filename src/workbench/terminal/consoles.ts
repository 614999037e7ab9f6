import type { Console } from "../../runtime/console/console.ts";

/** The console of each open terminal, by the element that has the focus while the learner types there. */
export const consoleByInput: WeakMap<Element, Console> = new WeakMap();
