import { expect, test } from "vitest";
import { drawnAfter } from "../../../../../test/labs/drawn-after.ts";

test.each([
  ["2Gi", "default", "noSuchClass"],
  ["1Gi", "standard", "insteadOf"],
  ["2Gi", "standard", "notMounted"],
])("an unmounted claim for %s of the class %s has the note %s", (storage, storageClassName, note) => {
  const spec = { accessModes: ["ReadWriteOnce"], storageClassName, resources: { requests: { storage } } };
  const claim = { apiVersion: "v1", kind: "PersistentVolumeClaim", metadata: { name: "uploads" }, spec };
  const create = `echo '${JSON.stringify(claim)}' | kubectl create -f -`;
  expect(JSON.stringify(drawnAfter("configuration/keep-the-data", create))).toContain(note);
});
