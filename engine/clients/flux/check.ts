// `flux check`, after cmd/flux/check.go of fluxcd/flux2. It is not recorded, because the real one asks GitHub for a newer version.
import { healthOf } from "../../addons/flux/health.ts";
import { GIT_REPOSITORY } from "../../addons/flux/kinds.ts";
import type { KubernetesObject } from "../../api/object.ts";
import { type CommandSteps, exchange, send } from "../kubectl/session.ts";
import { commandError, failureOf } from "../library/failure.ts";
import { type Fields, rowsAt, textAt } from "../library/json.ts";
import { type Flux, isOn, poll, say } from "./context.ts";

const MINOR_MIN = 33;
const SELECTOR = "app.kubernetes.io/part-of=flux";
const DEFINITIONS = "/apis/apiextensions.k8s.io/v1/customresourcedefinitions";

export function* check(flux: Flux): CommandSteps<void> {
  const isPre = isOn(flux, "pre");
  const installation = { "version in cluster": checkVersion, controllers: checkControllers, crds: checkDefinitions };
  let hasFailed = false;
  for (const [title, run] of Object.entries({ prerequisites: checkKubernetes, ...(!isPre && installation) })) {
    yield* say(`► checking ${title}`);
    const text = (yield* run(flux)).join("\n");
    yield* say(text);
    hasFailed ||= text.includes("✗");
  }
  if (hasFailed) throw commandError("check failed");
  yield* say(`✔ ${isPre ? "prerequisites" : "all"} checks passed`);
}

function* checkKubernetes({ session }: Flux): CommandSteps<readonly string[]> {
  const version = textAt((yield* send(session, { method: "GET", path: "/version" })).body, "gitVersion");
  const wanted = `>=1.${MINOR_MIN}.0-0`;
  return Number(version.split(".")[1]) >= MINOR_MIN
    ? [`✔ Kubernetes ${version.slice(1)} ${wanted}`]
    : [`✗ Kubernetes version ${version} does not match ${wanted}`];
}

function* checkVersion({ session }: Flux): CommandSteps<readonly string[]> {
  const path = `${DEFINITIONS}/${GIT_REPOSITORY.plural}.${GIT_REPOSITORY.group}`;
  const { code, body } = yield* exchange(session, { method: "GET", path });
  if (code !== 200) return [`✗ checking failed: ${textAt(body, "message")}`];
  const label = (name: string): string => textAt(body, "metadata", "labels", name);
  return [
    `✔ distribution: flux-${label("app.kubernetes.io/version")}`,
    `✔ bootstrapped: ${label("kustomize.toolkit.fluxcd.io/name") !== ""}`,
  ];
}

function* partsAt({ session }: Flux, path: string): CommandSteps<readonly Fields[]> {
  return rowsAt((yield* send(session, { method: "GET", path, query: { labelSelector: SELECTOR } })).body, "items");
}

function* checkControllers(flux: Flux): CommandSteps<readonly string[]> {
  const path = `/apis/apps/v1/namespaces/${flux.namespace}/deployments`;
  const isReady = (deployment: Fields): boolean =>
    healthOf({ ...deployment, apiVersion: "apps/v1", kind: "Deployment" } as KubernetesObject) === "Current";
  try {
    yield* poll(flux, function* allReady() {
      return (yield* partsAt(flux, path)).every(isReady) || undefined;
    });
  } catch (caught) {
    // After a timeout, the lines below name the controller. This rethrows any error that is not a command's.
    failureOf(caught);
  }
  const lines = (yield* partsAt(flux, path)).flatMap((deployment) => {
    const name = textAt(deployment, "metadata", "name");
    const images = rowsAt(deployment, "spec", "template", "spec", "containers").map((it) => `► ${textAt(it, "image")}`);
    return [isReady(deployment) ? `✔ ${name}: deployment ready` : `✗ ${name}: deployment not ready`, ...images];
  });
  return lines.length > 0
    ? lines
    : [`✗ no controllers found in the '${flux.namespace}' namespace with the label selector '${SELECTOR}'`];
}

function* checkDefinitions(flux: Flux): CommandSteps<readonly string[]> {
  const lines = (yield* partsAt(flux, DEFINITIONS)).map((definition) => {
    const stored = rowsAt(definition, "spec", "versions").find((version) => version["storage"] === true);
    return `✔ ${textAt(definition, "metadata", "name")}/${textAt(stored, "name")}`;
  });
  return lines.length > 0 ? lines : [`✗ no crds found with the label selector '${SELECTOR}'`];
}
