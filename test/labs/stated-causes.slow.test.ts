// A reply states a cause only if its check has established it. Each of these wrong cases shares its message with a more
// common mistake, whose cause would be false here.
import { words } from "@workbook/labs";
import { expect, test } from "vitest";
import { trialGrader } from "../../labs/verify/trial-grader.ts";
import { loadLab } from "./load.ts";

test.each([
  ["cni/four-at-once", "short-range", /subnet|prefix/],
  ["components/asleep-on-the-job", "names-the-node", /Pending|not been bound/],
  ["components/asleep-on-the-job", "renames-the-manifest", /wrong place|still not in/],
  ["etcd/patch-night", "sells-too-early", /there was none/],
  ["etcd/stale-read", "reads-an-old-revision", /current/],
  ["pods/opening-day", "other-sub-path", /only if it mounts|because/],
  ["pods/wake-the-shop", "other-signal", /missed|cake/],
  ["termination/past-the-shell", "forwards-without-waiting", /never reached|forwards no/],
  ["load-balancing/one-public-address", "source-ranges", /leads to the Service|selector must/],
  ["scheduler/filter-table", "ignores-the-cordon", /rule that requires|keep the toleration/],
  ["deployments/scale-and-update", "no-registry", /CONTAINER=IMAGE|"hello-app:2\.0/],
  ["containers/build-a-container", "second-command-outside", /Which namespace covers/],
  ["api-server/webhook-trap", "namespace-label-on-pods", /--show-labels/],
  ["certificates/join-a-node", "joins-the-control-plane", /token/],
])("%s does not tell the case %s that %s", (id, name, falseClaim) => {
  const { lab, cases } = loadLab(id);
  const { submission, refusedBy } = cases.mistakes.find((mistake) => mistake.id === name)!;
  const { findings } = trialGrader(lab).grade(submission);
  const { reason } = findings.find((finding) => finding.id === refusedBy)!;
  expect(JSON.stringify(words.labs[id]!.messages[reason])).not.toMatch(falseClaim);
});
