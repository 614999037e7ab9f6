import { expect, test } from "vitest";
import { fromIndexed, toIndexed } from "./search-pairs.ts";
import { excerptOf, passagesOf } from "./search-passages.ts";
import { termsOfQuery } from "./search-terms.ts";

const indexed = (text) => toIndexed(text).replace(/ +/g, " ").trim();

test.each(["探针：存活、就绪与启动", "三个 Pod（kube-proxy）在“节点”上。", "卷", "Pods restart. See a.b"])(
  "%s comes back from the index",
  (text) => expect(fromIndexed(indexed(text))).toBe(text),
);

test.each([
  ["调度器", "调度 度器"],
  ["卷", "卷"],
  ["Ｐｏｄ驱逐", "pod 驱逐"],
  ["kube-proxy", "kube proxy"],
  ["port 10250", "port 10250"],
  ["0/12 nodes are available: 12 Insufficient cpu", "nodes available insufficient cpu"],
  ['secret "etcd" not found in web-7d4b9c-x2x9p', "secret not found"],
  ["Get https://10.0.0.1/api dial tcp 10.0.0.1:443: status 503", "get api dial tcp status 503"],
])("the query %s is %s", (query, expected) =>
  expect(
    termsOfQuery(query)
      .map(({ text }) => text)
      .join(" "),
  ).toBe(expected),
);

test("an excerpt marks the whole query, and has no period after Chinese", () => {
  const [passage] = passagesOf({ url: "/", meta: {}, anchors: [], content: `¶ ${indexed("Pod 的调度器和节点")}.` });
  const weights = new Map(termsOfQuery("pods 调度器").map(({ stem }) => [stem, 1]));
  expect(excerptOf(passage, { weights, neighbors: new Set(), unfinished: undefined })).toEqual([
    "",
    "Pod",
    " 的",
    "调度器",
    "和节点",
  ]);
});
