import { renderToStaticMarkup } from "react-dom/server";
import { expect, test } from "vitest";
import { Diff } from "./diff.tsx";

test.each(["", "\n", "\n\n"])("only the changed line is marked in a file that ends with %j", (end) => {
  const html = renderToStaticMarkup(<Diff before={`a: 1\nb: 2${end}`} after={"a: 3\nb: 2\n"} />);
  expect(html).toContain("<del>- a: 1\n</del><ins>+ a: 3\n</ins><span>  b: 2\n</span></pre>");
});
