import { observe, stdoutIncludes, succeeded } from "../../../authoring/steps.ts";
import type { LabCode } from "../../../model/lab-code.ts";
import type { Run } from "../../../model/run.ts";
import type { Step } from "../../../scenario/step.ts";
import { crash, followersFirst, withMembers } from "../../../chapters/etcd/members.ts";

/** Members, and how many of them die. */
const ROWS: Readonly<Record<string, readonly [members: number, dead: number]>> = {
  "three-one": [3, 1],
  "three-two": [3, 2],
  "four-one": [4, 1],
  "four-two": [4, 2],
  "five-two": [5, 2],
  "five-three": [5, 3],
};

/** A list that may be of any age: the API server answers it from its cache. Source: API concepts, resourceVersion="0". */
const ANY_VERSION = "/api/v1/namespaces/default/configmaps?resourceVersion=0";

const RUNS: readonly Run[] = [
  ...Object.entries(ROWS).map(([row, [members, dead]]): Run => ({
    start: () => withMembers(members),
    steps: [
      "kubectl create configmap before",
      ...crashMembers(members, dead),
      "kubectl create configmap after",
      observe(`deaths/${row}/writes`, succeeded),
      "kubectl get configmap before",
      observe(`deaths/${row}/gets`, succeeded),
      `kubectl get --raw '${ANY_VERSION}' | jq '.items[].metadata.name'`,
      observe(`deaths/${row}/cached`, stdoutIncludes("before")),
    ],
  })),
  {
    start: () => withMembers(3),
    steps: [
      ...crashMembers(3, 2),
      (observation) => [{ kind: "restart", process: `${followersFirst(observation.start, 3)[0]}/etcd` }],
      "sleep 10",
      "kubectl create configmap again",
      observe("back", (observation) => (succeeded(observation) ? "by-itself" : "from-backup")),
    ],
  },
];

export const code: LabCode = {
  runs: RUNS,
};

function crashMembers(members: number, dead: number): readonly Step[] {
  return [({ world }) => [crash(...followersFirst(world, members).slice(0, dead))], "sleep 10"];
}
