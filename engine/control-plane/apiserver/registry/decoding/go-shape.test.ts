import { expect, test } from "vitest";
import { decode } from "./decode.ts";
import { withoutEmpties } from "./without-empties.ts";

/** What json.Marshal of k8s.io/api 1.36 prints for these records when they come back from etcd. */
test.each([
  ["Role", { rules: [] }, { metadata: {}, rules: null }],
  ["CSINodeSpec", { drivers: [] }, { drivers: null }],
  ["LimitRangeSpec", {}, { limits: null }],
  ["TypedLocalObjectReference", { kind: "Thing", name: "x" }, { apiGroup: null, kind: "Thing", name: "x" }],
  ["LocalObjectReference", { name: "" }, {}],
  ["LocalObjectReference", {}, {}],
  ["VolumeAttachmentSource", { persistentVolumeName: "" }, { persistentVolumeName: "" }],
  ["PodDisruptionBudgetSpec", { unhealthyPodEvictionPolicy: "" }, { unhealthyPodEvictionPolicy: "" }],
  ["CSIPersistentVolumeSource", { driver: "d", volumeHandle: "h", fsType: "" }, { driver: "d", volumeHandle: "h" }],
  ["JSONSchemaProps", { nullable: false, "x-kubernetes-list-type": "" }, { "x-kubernetes-list-type": "" }],
])("%s %j", (schema, body, printed) => {
  const decoded = decode(body, schema);
  const value = decoded.kind === "decoded" ? withoutEmpties(decoded.value, schema) : {};
  expect(value).toMatchObject(printed);
  expect(Object.keys(value).toSorted()).toEqual(Object.keys(printed).toSorted());
});
