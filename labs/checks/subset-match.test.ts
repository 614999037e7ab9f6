import { describe, expect, test } from "vitest";
import { type Fact, phrase } from "../model/phrase.ts";
import { findDifference, matchesFromTheStart, type ExpectedValue } from "./subset-match.ts";

const deployment = {
  spec: {
    replicas: 3,
    template: {
      spec: {
        containers: [
          { name: "sidecar", image: "b:1" },
          { name: "app", image: "a:1", args: ["-x", "-y"], resources: { requests: { cpu: "500m", memory: "128Mi" } } },
        ],
      },
    },
  },
};

function container(want: ExpectedValue): ExpectedValue {
  return { spec: { template: { spec: { containers: [want] } } } };
}

describe("an object means what is wanted", () => {
  const cases: readonly (readonly [says: string, want: ExpectedValue])[] = [
    ["what is not written may be anything", { spec: { replicas: 3 } }],
    ["a container wherever it stands", container({ name: "app", image: "a:1" })],
    [
      "a quantity in another unit",
      container({ name: "app", resources: { requests: { cpu: 0.5, memory: "134217728" } } }),
    ],
    ["a list of values", container({ name: "app", args: ["-x", "-y"] })],
    ["a field that must not be there", container({ name: "app", command: null })],
  ];
  test.each(cases)("%s", (_, want) => {
    expect(findDifference(deployment, want, "")).toBeUndefined();
  });
});

describe("the first difference is named", () => {
  const containers = "spec.template.spec.containers";
  const cases: readonly (readonly [want: ExpectedValue, field: string, expected: Fact, observed: Fact])[] = [
    [{ spec: { replicas: 2 } }, "spec.replicas", "2", "3"],
    [{ spec: { paused: true } }, "spec.paused", "true", phrase("nothing")],
    [container({ name: "app", image: "a:2" }), `${containers}[app].image`, "a:2", '"a:1"'],
    [container({ name: "other" }), `${containers}[other]`, phrase("a-member"), phrase("nothing")],
    [container({ name: "app", args: ["-y", "-x"] }), `${containers}[app].args`, '["-y","-x"]', '["-x","-y"]'],
    [
      container({ name: "app", resources: { requests: { memory: "128M" } } }),
      `${containers}[app].resources.requests.memory`,
      "128M",
      '"128Mi"',
    ],
    [container({ name: "app", image: null }), `${containers}[app].image`, phrase("nothing"), '"a:1"'],
    [{ constructor: "x" }, "constructor", "x", phrase("nothing")],
  ];
  test.each(cases)("%j", (want, field, expected, observed) => {
    expect(findDifference(deployment, want, "")).toEqual({ field, expected, observed });
  });
});

test("a check of meaning can be held against any cluster's objects", () => {
  const check = matchesFromTheStart("shape", [
    { plural: "deployments", name: "app", want: { spec: { replicas: 3 } } },
    { plural: "services", name: "app", want: { spec: { type: "ClusterIP" } } },
  ]);
  expect(check.onApi?.reads.map(({ plural }) => plural)).toEqual(["deployments", "services"]);
  const read = (place: { readonly plural: string }): unknown =>
    place.plural === "deployments" ? deployment : undefined;
  expect(check.onApi?.judge(read)).toEqual({
    kind: "failed",
    reason: "shape",
    facts: { field: "app", expected: "services/app", observed: phrase("no-such-object") },
    object: "services/app",
  });
});
