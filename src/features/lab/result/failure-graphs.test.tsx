import { grade, labOf, starterOf } from "@workbook/labs";
import { renderToStaticMarkup } from "react-dom/server";
import { expect, test } from "vitest";
import { loadView } from "../../../pictures/views/load.ts";
import { FailureGraphs } from "./failure-graphs.tsx";

test("an alert that misses an outage is shown the day, and the graphs of that hour", async () => {
  const lab = labOf("monitoring/write-the-alert");
  if (lab === undefined) throw new Error("the lab exists");
  const [{ facts, graphs } = {}] = grade(lab, starterOf(lab)).findings;
  expect(facts).toMatchObject({ day: 2, time: "11:13" });
  if (graphs === undefined) throw new Error("the finding has graphs");
  const errors = graphs.graphs[0]?.lines[0]?.values ?? [];
  expect([errors[0], errors[60], errors.at(-1)].map((ratio) => ratio?.toFixed(1))).toEqual(["0.1", "1.0", "0.1"]);
  await loadView("metrics");
  const html = renderToStaticMarkup(<FailureGraphs graphs={graphs} />);
  for (const text of ["Share of requests that fail", "ingress-controller", "firing", "11:30"])
    expect(html).toContain(text);
});

test("an alert that passes is shown catching an outage", () => {
  const lab = labOf("monitoring/write-the-alert")!;
  const { passed, findings } = grade(lab, lab.solution);
  const [pending, firing] = findings[0]?.graphs?.graphs.at(-1)?.lines ?? [];
  expect(passed).toBe(true);
  // The solution waits four minutes, and there are two points a minute.
  expect((firing?.values.indexOf(1) ?? 0) - (pending?.values.indexOf(1) ?? 0)).toBe(8);
});
