/** @returns {"glibc" | "musl" | undefined} the C library that a binary for Linux must be built for. Alpine has musl. */
export function findLibc() {
  if (process.platform !== "linux") return undefined;
  // The report would otherwise look up a host name for every open socket.
  process.report.excludeNetwork = true;
  const { header } = /** @type {{ header: { glibcVersionRuntime?: string } }} */ (process.report.getReport());
  return header.glibcVersionRuntime === undefined ? "musl" : "glibc";
}
