import type { Steps } from "./say.ts";

/** What stands at a path of the learner's machine. */
export type Found =
  | { readonly kind: "file"; readonly text: string }
  | { readonly kind: "directory"; readonly names: readonly string[] }
  | { readonly kind: "missing" };

export function* lookAt(path: string): Steps<Found> {
  const answer = yield { kind: "read", path };
  if (answer.kind !== "file") return { kind: "missing" };
  return answer.entries === undefined
    ? { kind: "file", text: answer.text }
    : { kind: "directory", names: answer.entries };
}
