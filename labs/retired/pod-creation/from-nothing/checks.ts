import { trafficOf, type Fault } from "@workbook/engine";
import { fork, inject } from "../../../checks/fork.ts";
import { atTheEnd, behavior } from "../../../checks/temporal.ts";
import type { Evidence, Failure, Judgement } from "../../../model/lab.ts";
import type { LabCode } from "../../../model/lab-code.ts";
import { phrase } from "../../../model/phrase.ts";
import { diagnoses } from "./diagnoses.ts";
import { apiPod, isInDefaultNamespace, isApiPodReady, appContainerOf } from "./pod.ts";
import { onApi } from "./on-api.ts";

const CLIENT = "client";

export const code: LabCode = {
  isSettled: (world) => isApiPodReady(world),
  faults: (drawn) => [{ atMillis: (drawn["afterSeconds"] ?? 5) * 1000, told: "client", steps: [CLIENT_FAULT] }],
  durationMillis: (drawn) => (drawn["afterSeconds"] ?? 5) * 1000 + 10_000,
  checks: {
    ready: atTheEnd(({ world }) => {
      const pod = apiPod(world);
      if (pod === undefined && isInDefaultNamespace(world)) return failed("other-namespace", {});
      if (!isApiPodReady(world)) return failed("ready", { status: pod?.status?.phase ?? phrase("not-there") });
      const image = pod?.spec?.containers?.map((container) => container.image).join(", ") ?? "";
      return appContainerOf(pod)?.image !== "workbook.example/web-app:1.0"
        ? failed("other-program", { image })
        : undefined;
    }),
    "service-answers": behavior(checkServiceResponds),
    environment: atTheEnd(({ world }) => {
      const output = scriptOutput(world, "printenv GREETING; printenv COLOUR");
      return output === "hello\ngreen" ? undefined : failed("environment", { said: output || phrase("neither-set") });
    }),
    cache: atTheEnd(checkCacheVolume),
    "within-limits": atTheEnd(({ world }) => {
      const { requests = {}, limits = {} } = appContainerOf(apiPod(world))?.resources ?? {};
      const missing = ["cpu", "memory"].find((name) => requests[name] === undefined || limits[name] === undefined);
      return missing === undefined ? undefined : failed("within-limits", { missing });
    }),
  },
  onApi,
  diagnoses,
};

const CLIENT_FAULT: Fault = {
  kind: "traffic",
  client: {
    name: CLIENT,
    to: { service: "shop/api" },
    exchange: { kind: "http", port: 80, path: "/" },
    ratePerSecond: 20,
  },
};

function failed(reason: string, facts: Failure["facts"]): Failure {
  return { kind: "failed", reason, facts, object: "pod/api" };
}

/** Runs a shell script in the application's container, and returns its output. */
function scriptOutput(world: Evidence["world"], script: string): string {
  return (fork(world, [execCommand(world, script)]).outputs[0]?.stdout ?? "").trim();
}

function execCommand(world: Evidence["world"], script: string): string {
  const name = appContainerOf(apiPod(world))?.name;
  return `kubectl exec -n shop api ${name === undefined ? "" : `-c ${name} `}-- sh -c '${script}'`;
}

function checkServiceResponds({ world, isOver }: Evidence): Judgement {
  if (!isOver) return { kind: "undecided" };
  const tally = trafficOf(world, CLIENT);
  const requests = tally?.requests ?? 0;
  const responses = requests - (tally?.failed ?? 0);
  return requests > 0 && responses === requests
    ? { kind: "passed" }
    : failed("service-answers", { asked: requests, answered: responses });
}

function containerSelector(world: Evidence["world"]): { readonly container?: string } {
  const name = appContainerOf(apiPod(world))?.name;
  return name === undefined ? {} : { container: name };
}

/** Checks that a file in the cache survives a container restart, and that the volume is deleted with the Pod. */
function checkCacheVolume({ world }: Evidence): Failure | undefined {
  const written = fork(world, [execCommand(world, "echo kept > /cache/note")]);
  if (written.outputs[0]?.exitCode !== 0) return failed("cache", { found: phrase("not-writable") });
  const crashed = inject(written.world, {
    kind: "container",
    namespace: "shop",
    pod: "api",
    ...containerSelector(world),
    change: "crash 1",
  });
  const found = scriptOutput(fork(crashed, ["sleep 20"]).world, "cat /cache/note");
  if (found !== "kept") return failed("cache", { found: phrase("emptied") });
  const mount = appContainerOf(apiPod(world))?.volumeMounts?.find(({ mountPath = "" }) =>
    /^\/cache\/?$/.test(mountPath),
  );
  const isEmptyDir = apiPod(world)?.spec?.volumes?.find(({ name }) => name === mount?.name)?.emptyDir !== undefined;
  return isEmptyDir ? undefined : failed("cache", { found: phrase("other-volume") });
}
