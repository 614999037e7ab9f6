import type { LabFile } from "../../../model/lab.ts";

const NOTES = `Addresses for the network namespaces pod1 and pod2 on worker-1:

pod1  10.1.0.2/24
pod2  10.1.0.3/24
`;

export const start: readonly LabFile[] = [{ path: "plan.txt", text: NOTES, isEditable: false }];
