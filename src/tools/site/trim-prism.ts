const GRAMMARS_AND_THEMES = /(?<=\nvar Prism = __toESM\(require_prism\(\)\);\n)[^]*?(?=\n\/\/ src\/index\.ts\n)/;
const EMPTY_THEMES = "var themes_exports = {}, vsDark_default = { plain: {}, styles: [] };";

/**
 * A bundler loader that removes prism-react-renderer's twenty grammars and twenty themes, saving 19 KB on every page. The book's own grammars are in
 * src/theme/prism-include-languages.ts, and its theme is src/css/code-theme.ts.
 */
export default function trimPrism(source: string): string {
  if (!GRAMMARS_AND_THEMES.test(source)) throw new Error("prism-react-renderer's grammars and themes were not found");
  return source.replace(GRAMMARS_AND_THEMES, EMPTY_THEMES);
}
