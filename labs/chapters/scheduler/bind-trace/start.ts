import type { LabFile } from "../../../model/lab.ts";

const POD = `apiVersion: v1
kind: Pod
metadata:
  name: web
  labels: { app: web }
spec:
  containers:
    - name: web
      image: workbook.example/web-app:1.0
`;

/** What the scheduler writes, still without its point. */
export const BINDING = `apiVersion: v1
kind: Binding
metadata:
  name: example
target:
  apiVersion: v1
  kind: Node
  name: worker-9
`;

export const start: readonly LabFile[] = [
  { path: "pod.yaml", text: POD, isEditable: false },
  { path: "binding.yaml", text: BINDING, isEditable: true },
];
