// A pseudo-locale: every catalog with full-width letters in place of its own. Any Latin word that remains has bypassed the catalogs.

export function pseudo(text: string): string {
  return text.replace(/\{\w+\}|[A-Za-z]/g, (found) =>
    found.length > 1 ? found : String.fromCodePoint((found.codePointAt(0) ?? 0) + 0xfe_e0),
  );
}

/** Each string in a catalog, with the object that holds it and its key there. */
export function stringsIn(catalog: unknown): readonly (readonly [Record<string, unknown>, string, string])[] {
  if (typeof catalog !== "object" || catalog === null) return [];
  return Object.entries(catalog).flatMap(([key, value]) =>
    typeof value === "string" ? [[catalog as Record<string, unknown>, key, value] as const] : stringsIn(value),
  );
}

/** What stays English in every language: API kinds and states, programs, and what `ip` prints. */
const UNTRANSLATED = `Pod Pods Node Service Deployment Endpoints Running Pending Ready Terminating Waiting
  kubectl kubelet containerd etcd workbook ping netns`.split(/\s+/);

/** The English words in a text. Names such as `worker-1`, `ReplicaSet` and `TCP` are recognized by their form; `names` lists the others. */
export function englishIn(text: string, names: string = ""): readonly string[] {
  const allowed = new Set([...UNTRANSLATED, ...names.split(/\s+/)]);
  const tokens = text.match(/[\w./:@=…-]+/g) ?? [];
  const words = tokens.map((token) => token.replace(/[.:…]+$/, "")).filter((token) => /^[A-Za-z][a-z]+$/.test(token));
  return [...new Set(words)].filter((word) => !allowed.has(word));
}
