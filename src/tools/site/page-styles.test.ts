import { expect, test } from "vitest";
import { withPageStyles } from "./page-styles.ts";

const URLS = ["/book/assets/js/overview-css.1.js", "/book/assets/css/overview-css.2.css"];
const OWN = "<link rel=stylesheet href=/book/assets/css/styles.3.css />";

test("a page gets the style sheet that it names, after the site's own", () => {
  const main = "<main class=activities data-styles=overview-css>";
  expect(withPageStyles(OWN + main, URLS)).toBe(`${OWN}<link rel="stylesheet" href="${URLS[1]}">${main}`);
  expect(withPageStyles(`${OWN}<main class=home>`, URLS)).toBe(`${OWN}<main class=home>`);
});

test("a name without a style sheet stops the build", () => {
  expect(() => withPageStyles(`${OWN}<main data-styles="typo">`, URLS)).toThrow("needs the style sheet typo");
});
