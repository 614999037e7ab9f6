// A cheap first test for a request for help, so that other commands do not load the pages.

/** Programs that have their own help, or for which `--help` is an ordinary argument. */
const WITHOUT_PAGE = /^(?:k|kubectl|helm|git|docker|flux|ip|echo)$/;
/** Here `-h` is for readable sizes. */
const WITH_SIZES = /^(?:df|du|free|ls|sort)$/;

export function mayAskForHelp(words: readonly string[]): boolean {
  const isLong = words.includes("--help");
  if (!isLong && words[1] !== "help" && !/^-(?:h|help|\?)$/.test(words.at(-1) ?? "")) return false;
  const [name = ""] = words;
  return !WITHOUT_PAGE.test(name) && (isLong || !WITH_SIZES.test(name));
}
