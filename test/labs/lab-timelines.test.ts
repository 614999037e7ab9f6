/**
 * The labs of the chapters about Pods, moment for moment: what the documentation or upstream's source promises, held against the lab's world.
 * Every wait is computed from the manifest's numbers by the source's rule; where a source promises no more than a bound, the bound stands there.
 */
import { describe, expect, test } from "vitest";
import { labs } from "@workbook/labs";
import { type PodTimelineEntry, labTimeline } from "./lab-timeline.ts";

const DOCS = "https://kubernetes.io/docs";
const LIFE = `${DOCS}/concepts/workloads/pods/pod-lifecycle/`;
const CRASHES = `${LIFE}#container-restarts`;
const TERMINATION = `${LIFE}#pod-termination-flow`;
const HOOKS = `${DOCS}/concepts/containers/container-lifecycle-hooks/`;
const PROBES = `${DOCS}/tasks/configure-pod-container/configure-liveness-readiness-startup-probes/`;
const PULL_BACK_OFF = `${DOCS}/concepts/containers/images/#imagepullbackoff`;
const INIT = `${DOCS}/concepts/workloads/pods/init-containers/`;
const SIDECARS = `${DOCS}/concepts/workloads/pods/sidecar-containers/`;
const SOURCE = "https://github.com/kubernetes/kubernetes/blob/v1.36.2/pkg";
/** SyncPod, steps 5 to 7: a container is started when the one before it has been. */
const IN_ORDER = `${SOURCE}/kubelet/kuberuntime/kuberuntime_manager.go`;
/** genericPlegRelistPeriod: every second the kubelet looks at what runs. */
const LOOKS = `${SOURCE}/kubelet/pleg/generic.go`;
/** initialDurationBeforeRetry: half a second, then twice as long each time. */
const MOUNTS = `${SOURCE}/util/goroutinemap/exponentialbackoff/exponential_backoff.go`;

const AT_ONCE = "0 s";
/** Where nobody has to wait: latencies of an idle machine. */
const SOON = "0–0.1 s";
const NEXT_LOOK = "0–1 s";
/** What a container needs until it runs, or has failed to. */
const STARTED = "0–1 s";

/** The manifests' terminationGracePeriodSeconds. */
const GRACE = 30;

/** From a fault to the first probe that fails: the next one comes within a period, and its answer is waited for. */
function noticed(periodSeconds: number, timeoutSeconds = 0): string {
  return `0–${periodSeconds + timeoutSeconds} s`;
}

/** From the first probe that fails to the verdict: so many in a row, one each period. */
function verdict(periodSeconds: number, failureThreshold = 3): string {
  return `${(failureThreshold - 1) * periodSeconds} s`;
}

/** From the first probe that fails to the one that is answered, which may take its timeout. */
function answered(periodSeconds: number, startSeconds: number, timeoutSeconds = 1): string {
  const least = Math.floor(startSeconds / periodSeconds) * periodSeconds;
  return `${least}–${least + timeoutSeconds} s`;
}

/** The wait after failure number `count`, the one that is tried again at once not counted: 10 s, doubled, up to half as long again, and the next look. */
function backOff(count: number): string {
  const least = 10 * 2 ** (count - 1);
  return `${least}–${least * 1.5 + 1} s`;
}

/** The wait after mount number `count` that failed; the reconciler looks ten times a second. */
function remount(count: number): string {
  const least = 0.5 * 2 ** (count - 1);
  return `${least}–${least + 0.1} s`;
}

/** What happens to a Pod, with the wait before each step; `*` is for all Pods of the lab. */
type Row = readonly [pod: string, timeline: string, source: string];

/** What follows the reference answer. */
const REFERENCE: Readonly<Record<string, readonly Row[]>> = {
  "pods/call-the-baker": [
    ["bakery", `start shop → ${AT_ONCE} image baker`, IN_ORDER],
    ["bakery", `start baker → ${NEXT_LOOK} status`, LOOKS],
  ],
  "pods/a-name-others-can-use": [
    ["web-0", `stop web → ${AT_ONCE} TERM web → 0–1 s exit 0 web → ${NEXT_LOOK} gone`, TERMINATION],
    ["*", `stop web → ${SOON} 0 of 1 endpoints`, TERMINATION],
  ],
  "pod-creation/ten-broken-pods": [
    ["juniper/app", `start prepare → 1 s exit 0 prepare → ${NEXT_LOOK} image app`, INIT],
  ],
  "jobs/before-and-beside": [
    ["export", `start shipper → ${SOON} image export`, SIDECARS],
    ["export", `exit 0 export → ${NEXT_LOOK} TERM shipper`, SIDECARS],
  ],
  "probes/step-aside": [["shop", `break → ${noticed(4)} readiness is failure → ${SOON} 1 of 2 endpoints`, PROBES]],
  "probes/slow-starter": [
    ["app", `startup fails app → ${answered(10, 40)} startup is success`, PROBES],
    [
      "app",
      `hang → ${noticed(5, 1)} liveness fails app → ${verdict(5)} condemn app → ${AT_ONCE} TERM app → 5 s exit 137 app`,
      PROBES,
    ],
  ],
  "probes/four-mechanisms": [
    ["web", `hang → ${noticed(10, 1)} liveness fails web → ${verdict(10)} condemn web`, PROBES],
    ["queue", `close → ${noticed(10)} liveness fails queue → ${verdict(10)} condemn queue`, PROBES],
    ["rpc", `break → ${noticed(10)} liveness fails rpc → ${verdict(10)} condemn rpc`, PROBES],
    // The probe looks for a file that is older than 20 s; it was written up to 10 s before.
    ["batch", `hang → ${20 - 10}–${20 + 10} s liveness fails batch → ${verdict(10)} condemn batch`, PROBES],
  ],
  "probes/database-down": [
    ["*", `down → ${noticed(3)} readiness fails api → ${verdict(3, 2)} readiness is failure`, PROBES],
    ["*", `up → ${noticed(3)} readiness is success`, PROBES],
    ["api", `hang → ${noticed(10, 1)} liveness fails api → ${verdict(10)} condemn api`, PROBES],
  ],
  "termination/past-the-shell": [
    ["web", `start web → ${NEXT_LOOK} status → ${SOON} 2 of 2 endpoints`, LOOKS],
    ["web", `stop web → ${SOON} 1 of 2 endpoints`, TERMINATION],
    ["web", `stop web → 5 s TERM web → 3.8 s exit 0 web → ${NEXT_LOOK} gone`, HOOKS],
  ],
  // The hook uses 8 of the 10 s of grace.
  "termination/get-it-killed": [["web", "stop web → 8 s TERM web → 2 s exit 137 web", HOOKS]],
};

/** What follows the manifests as the learner finds them, where they are the well-known wrong answer. */
const STARTER: Readonly<Record<string, readonly Row[]>> = {
  "first-steps/fix-two-pods": [
    [
      "database",
      `exit 1 postgres → ${NEXT_LOOK} image postgres → ${STARTED} exit 1 postgres → ${backOff(1)} image postgres`,
      CRASHES,
    ],
  ],
  "pod-creation/ten-broken-pods": [
    [
      "apple/app",
      `ErrImagePull → ${backOff(1)} pull app → ${STARTED} ErrImagePull → ${backOff(2)} pull app`,
      PULL_BACK_OFF,
    ],
    [
      "fig/app",
      ["mount fails", ...[1, 2, 3, 4, 5, 6].map((count) => `${remount(count)} mount fails`)].join(" → "),
      MOUNTS,
    ],
    [
      "juniper/app",
      `exit 1 prepare → ${NEXT_LOOK} pull prepare → ${STARTED} exit 1 prepare → ${backOff(1)} pull prepare`,
      INIT,
    ],
  ],
  "probes/slow-starter": [
    [
      "app",
      `start app → ${noticed(10)} liveness fails app → ${verdict(10)} condemn app → ${STARTED} start app`,
      PROBES,
    ],
  ],
  "probes/database-down": [["*", `down → ${noticed(5)} liveness fails api → ${verdict(5, 2)} condemn api`, PROBES]],
  "termination/save-the-requests": [["web", `stop web → ${AT_ONCE} TERM web`, TERMINATION]],
  "termination/past-the-shell": [["web", `stop web → 5 s TERM web → ${GRACE - 5} s exit 137 web`, TERMINATION]],
};

/** The Pod of that name, or the first of that Deployment to whom it happens, with the Service of the same name. */
function storyOf(moments: readonly PodTimelineEntry[], pod: string, begins: string): readonly PodTimelineEntry[] {
  const isOne = ({ of }: PodTimelineEntry): boolean => pod === "*" || of === pod || of.startsWith(`${pod}-`);
  const first = moments.find((moment) => isOne(moment) && moment.what === begins);
  const story = moments.filter(({ of }) => pod === "*" || of === first?.of || of === pod);
  return first === undefined ? [] : story.slice(story.indexOf(first));
}

const STEP = /^([\d.]+)(?:–([\d.]+))? s (.*)$/;

/** The timeline with the waits that the world shows; one that lies within its bounds stands as the bounds. */
function shownIn(moments: readonly PodTimelineEntry[], pod: string, timeline: string): string {
  const [begins = "", ...steps] = timeline.split(" → ");
  let rest = storyOf(moments, pod, begins);
  const shown = steps.map((step) => {
    const [, least, most = least, what = ""] = STEP.exec(step) ?? [];
    const at = rest[0]?.at ?? Number.NaN;
    const next = rest.findIndex((moment, index) => index > 0 && moment.what === what);
    rest = next < 0 ? [] : rest.slice(next);
    const wait = ((rest[0]?.at ?? Number.NaN) - at) / 1000;
    return wait >= Number(least) && wait <= Number(most) ? step : `${wait} s ${what}`;
  });
  return [begins, ...shown].join(" → ");
}

describe.each([
  ["the reference answer", "reference", REFERENCE],
  ["what the learner finds", "starter", STARTER],
] as const)("%s", (_, answer, timelines) => {
  describe.each(Object.entries(timelines))("%s", (id, rows) => {
    const moments = labTimeline(id, answer);
    test.each(rows)("%s: %s", (pod, timeline, source) => {
      expect(source).toMatch(/^https:/);
      expect(shownIn(moments, pod, timeline)).toBe(timeline);
    });
  });
});

test("every timeline belongs to a lab", () => {
  expect(labs.map(({ id }) => id)).toEqual(expect.arrayContaining(Object.keys(REFERENCE)));
});
