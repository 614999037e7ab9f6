// What passes the bad days, but can cost a real shop its database.
import { objectAt, type Stored, type World } from "@workbook/engine";
import { valuesAt } from "../../../checks/goals.ts";
import { type Fact, phrase } from "../../../model/phrase.ts";
import { cronJobOf } from "../parts.ts";
import { dataVolumeOf, isWithin } from "./volumes.ts";

export function dangersIn(world: World): readonly Fact[] {
  const backup = cronJobOf(world, "backup");
  const data = dataVolumeOf(world);
  const requests = data?.server.resources?.requests ?? {};
  const dangers = {
    "restore-is-scheduled": cronJobOf(world, "restore")?.spec.suspend === true,
    "backup-overwrites": backup !== undefined && hasOneFile(world, backup),
    "backups-overlap": backup?.spec.concurrencyPolicy === "Allow",
    "backup-may-hang": backup !== undefined && !/activeDeadlineSeconds|timeout\b/.test(textOf(world, backup)),
    // Source: warn_on_mount_point in PostgreSQL's initdb.c.
    "data-at-the-root":
      data?.claim !== undefined &&
      isWithin(data.mount.mountPath, data.directory) &&
      !data.mount.subPath &&
      !data.mount.subPathExpr,
    "database-without-requests": data !== undefined && !("cpu" in requests && "memory" in requests),
  };
  return Object.entries(dangers).flatMap(([id, isPresent]) => (isPresent ? [phrase(id)] : []));
}

/** Errs toward silence: anything that could vary the file's name, or rotate the files, counts as keeping several. */
function hasOneFile(world: World, backup: Stored.CronJob): boolean {
  const text = textOf(world, backup);
  const canVary = /\$\(\s*[a-z(]|`|HOSTNAME|RANDOM|EPOCH|fieldRef|--backup/.test(text);
  return (
    text.includes("pg_dump") &&
    !canVary &&
    text.split(/\b(?:mv|cp) /).length <= 2 &&
    !/\b(?:mv|cp) .*pg_dump/.test(text)
  );
}

/** The Job's template as one line, with the ConfigMaps that may hold its script. */
function textOf(world: World, { spec }: Stored.CronJob): string {
  const scripts = valuesAt(spec, "jobTemplate.spec.template.spec.volumes.*.configMap.name").map((name) =>
    valuesAt(objectAt(world, { plural: "configmaps", namespace: "default", name: String(name) }), "data"),
  );
  return JSON.stringify([spec.jobTemplate, scripts]).replaceAll(String.raw`\n`, " ");
}
