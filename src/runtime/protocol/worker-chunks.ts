/** The worker's scripts by name: the core, each part, and the code that several parts share. */
export type Chunks = Readonly<Record<string, { readonly hash: string; readonly imports: readonly string[] }>>;

export function fileOf(chunk: string, hash: string): string {
  return `engine-${chunk}.${hash}.js`;
}

/** The files that these parts need in addition to the core. */
export function filesOfParts(parts: readonly string[], chunks: Chunks): readonly string[] {
  const names = new Set(parts);
  const files: string[] = [];
  for (const name of names) {
    const chunk = chunks[name];
    if (chunk === undefined || name === "core") continue;
    files.push(fileOf(name, chunk.hash));
    for (const imported of chunk.imports) names.add(imported);
  }
  return files;
}
