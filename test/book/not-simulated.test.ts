// The guide's page is generated from docs/not-simulated.json: change the list, then run this test with -u.
import { readFileSync } from "node:fs";
import { expect, test } from "vitest";

type Entry = Readonly<Record<"area" | "what" | "instead", string>>;

const INTRODUCTION = `---
description: What the simulation leaves out inside containers, on nodes and on the laptop, and what happens instead.
---

# What is not simulated

The workbook simulates Kubernetes in detail, but it simulates Linux and applications only as far as a Kubernetes lesson needs them. A message that says \`not simulated\` means that you have reached such a limit, and that your command may well be correct on a real cluster. This page lists the limits that you are most likely to meet.
`;

test("the guide's page matches the list of what is not simulated", async () => {
  const entries = JSON.parse(
    readFileSync(new URL("../../docs/not-simulated.json", import.meta.url), "utf8"),
  ) as readonly Entry[];
  const sections = [...new Set(entries.map(({ area }) => area))].map((area) => {
    const items = entries
      .filter((entry) => entry.area === area)
      .map(({ what, instead }) => `- **${what}.** ${instead}\n`);
    return `\n## ${area}\n\n${items.join("")}`;
  });
  await expect(INTRODUCTION + sections.join("")).toMatchFileSnapshot("../../docs/guide/not-simulated.md");
});
