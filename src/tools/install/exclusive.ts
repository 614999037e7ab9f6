// Lets one process install at a time. A learner may well run `workbook` while the first `npm start` is still installing.
import { mkdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { setTimeout } from "node:timers/promises";
import { root } from "../run.ts";

/** It holds the id of the process that is installing. */
const LOCK = join(root, ".cache/installing");
const PAUSE_MILLIS = 250;

export async function exclusively(install: () => Promise<void>): Promise<void> {
  mkdirSync(dirname(LOCK), { recursive: true });
  if (!takeLock()) {
    console.error(`Waiting for another installation. If none is running, delete ${LOCK}.`);
    while (!takeLock()) await setTimeout(PAUSE_MILLIS);
  }
  try {
    await install();
  } finally {
    rmSync(LOCK, { force: true });
  }
}

function takeLock(): boolean {
  if (isAbandoned()) rmSync(LOCK, { force: true });
  try {
    writeFileSync(LOCK, String(process.pid), { flag: "wx" });
    return true;
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === "EEXIST") return false;
    throw error;
  }
}

/** An interrupted installation leaves its lock. In a container, the next process may get the same id. */
function isAbandoned(): boolean {
  try {
    const pid = Number(readFileSync(LOCK, "utf8"));
    return pid > 0 && (pid === process.pid || !isRunning(pid));
  } catch {
    return false; // There is no lock.
  }
}

function isRunning(pid: number): boolean {
  try {
    return process.kill(pid, 0); // Signal 0 only asks whether the process exists.
  } catch (error) {
    return (error as NodeJS.ErrnoException).code === "EPERM";
  }
}
