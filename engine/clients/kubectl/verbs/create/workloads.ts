// After kubectl pkg/cmd/create/create_deployment.go, create_job.go, create_cronjob.go.
import { commandError } from "../../../library/failure.ts";
import { intFlag, listFlag, textFlag } from "../../flags/flag-set.ts";
import { at, textAt, type Fields } from "../../../library/json.ts";
import { randomSuffix } from "../../random-suffix.ts";
import { infosOf } from "../../resources/visit.ts";
import type { Session, CommandSteps } from "../../session.ts";
import { commandArguments, createGenerated, nameArgument } from "./generate.ts";

export function* createDeployment(session: Session): CommandSteps<number> {
  const name = nameArgument(session);
  const images = listFlag(session.flags, "image");
  const command = commandArguments(session);
  if (images.length > 1 && command.length > 0)
    throw commandError("cannot specify multiple --image options and command");
  const replicas = intFlag(session.flags, "replicas");
  const port = intFlag(session.flags, "port");
  const labels = { app: name };
  const names: string[] = [];
  for (const image of images) names.push(yield* containerName(image));
  const containers = images.map((image, index) => ({
    name: names[index] ?? "",
    image,
    ...(command.length > 0 ? { command } : {}),
    ...(port >= 0 && index === 0 ? { ports: [{ containerPort: port }] } : {}),
    resources: {},
  }));
  const deployment = {
    kind: "Deployment",
    apiVersion: "apps/v1",
    metadata: { name, labels },
    spec: {
      replicas,
      selector: { matchLabels: labels },
      template: { metadata: { labels }, spec: { containers } },
      strategy: {},
    },
    status: {},
  };
  return yield* createGenerated(session, deployment, "failed to create deployment: ");
}

/** Returns the image's last path segment without tag or digest. A name that needed sanitizing gets a random suffix. */
function* containerName(image: string): CommandSteps<string> {
  const last = image.split("/").at(-1);
  const bare = last.split(":")[0]?.split("@")[0];
  if (!/[_.]/.test(bare)) return bare;
  return `${bare.replace(/[_.]/g, "-")}-${yield* randomSuffix(image)}`;
}

export function* createJob(session: Session): CommandSteps<number> {
  const name = nameArgument(session);
  const image = textFlag(session.flags, "image");
  const from = textFlag(session.flags, "from");
  if ((image === "") === (from === "")) throw commandError("either --image or --from must be specified");
  const command = commandArguments(session);
  if (from !== "" && command.length > 0) throw commandError("cannot specify --from and command");
  const job = from === "" ? jobOfImage({ name, image, command }) : yield* jobOfCronJob(session, name, from);
  return yield* createGenerated(session, job, "failed to create job: ");
}

interface JobParts {
  readonly name: string;
  readonly image: string;
  readonly command: readonly string[];
}

function jobOfImage(parts: JobParts): Fields {
  return {
    kind: "Job",
    apiVersion: "batch/v1",
    metadata: { name: parts.name },
    spec: { template: { metadata: {}, spec: podSpec(parts, "Never") } },
    status: {},
  };
}

function podSpec({ name, image, command }: JobParts, restartPolicy: string): Fields {
  return { containers: [{ name, image, ...(command.length > 0 ? { command } : {}), resources: {} }], restartPolicy };
}

function* jobOfCronJob(session: Session, name: string, from: string): CommandSteps<Fields> {
  const infos = yield* infosOf(session, { args: [from], namespace: session.config.namespace });
  const [info] = infos;
  if (infos.length !== 1 || info === undefined) throw commandError("from must be an existing cronjob");
  if (info.mapping.kind !== "CronJob")
    throw commandError(`unknown object type *${info.mapping.version}.${info.mapping.kind}`);
  const { object } = info;
  const template = at(object, "spec", "jobTemplate");
  const annotations = {
    "cronjob.kubernetes.io/instantiate": "manual",
    ...((at(template, "metadata", "annotations") ?? {}) as Fields),
  };
  const owner = {
    apiVersion: "batch/v1",
    kind: "CronJob",
    name: textAt(object, "metadata", "name"),
    uid: textAt(object, "metadata", "uid"),
    controller: true,
  };
  const labels = at(template, "metadata", "labels");
  return {
    kind: "Job",
    apiVersion: "batch/v1",
    metadata: { name, ...(labels === undefined ? {} : { labels }), annotations, ownerReferences: [owner] },
    spec: at(template, "spec"),
    status: {},
  };
}

export function* createCronJob(session: Session): CommandSteps<number> {
  const name = nameArgument(session);
  const restart = textFlag(session.flags, "restart");
  const spec = podSpec(
    { name, image: textFlag(session.flags, "image"), command: commandArguments(session) },
    restart === "" ? "OnFailure" : restart,
  );
  const cronJob = {
    kind: "CronJob",
    apiVersion: "batch/v1",
    metadata: { name },
    spec: {
      schedule: textFlag(session.flags, "schedule"),
      jobTemplate: { metadata: { name }, spec: { template: { metadata: {}, spec } } },
    },
    status: {},
  };
  return yield* createGenerated(session, cronJob, "failed to create cronjob: ");
}
