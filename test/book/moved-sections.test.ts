import { expect, test } from "vitest";
import { readPages } from "../../src/tools/site-data/book.ts";
import { forwardMovedSections } from "../../src/tools/site-data/moved-sections.ts";
import { top } from "../structure/tree.ts";

const pages = readPages(top);

test("each former heading leads to an existing section, of its own page or of another", () => {
  expect(forwardMovedSections(top, pages)).toMatchObject({
    "in-and-out#why-the-pod-sees-a-nodes-address": "/in-and-out/#a-load-balancer-in-front-of-the-nodes",
    "network-model#firewalls-on-the-nodes": "/network-debugging/#firewalls-on-the-nodes",
    "etcd#where-to-look": "/etcd/#troubleshooting",
  });
});

test.each([
  ["#conntrack", "#other", "packet has no heading #conntrack"],
  ["#recipe", "#helpers-go-last", "termination still has the heading #helpers-go-last"],
])("changing the id %s to %s is an error", (id, changed, message) => {
  const edited = pages.map((page) => ({ ...page, text: page.text.replace(`{/* ${id} */}`, `{/* ${changed} */}`) }));
  expect(() => forwardMovedSections(top, edited)).toThrow(message);
});
