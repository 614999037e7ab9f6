// Lets one process install at a time. A learner may well run `workbook` while the first `npm start` is still installing.
import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { setTimeout } from "node:timers/promises";
import { removeFile } from "../../disk/files.mjs";
import { root } from "../run.mjs";

/** It holds the id of the process that is installing. */
const LOCK = join(root, ".cache/installing");
const PAUSE_MILLIS = 250;

/**
 * @param {() => Promise<void>} install
 * @returns {Promise<void>}
 */
export async function exclusively(install) {
  mkdirSync(dirname(LOCK), { recursive: true });
  if (!takeLock()) {
    console.error(`Waiting for another installation. If none is running, delete ${LOCK}.`);
    while (!takeLock()) await setTimeout(PAUSE_MILLIS);
  }
  try {
    await install();
  } finally {
    removeFile(LOCK);
  }
}

/** @returns {boolean} */
function takeLock() {
  if (isAbandoned()) removeFile(LOCK);
  try {
    writeFileSync(LOCK, String(process.pid), { flag: "wx" });
    return true;
  } catch (error) {
    if (/** @type {NodeJS.ErrnoException} */ (error).code === "EEXIST") return false;
    throw error;
  }
}

/** An interrupted installation leaves its lock. In a container, the next process may get the same id. */
function isAbandoned() {
  try {
    const pid = Number(readFileSync(LOCK, "utf8"));
    return pid > 0 && (pid === process.pid || !isRunning(pid));
  } catch {
    return false; // There is no lock.
  }
}

/**
 * @param {number} pid
 * @returns {boolean}
 */
function isRunning(pid) {
  try {
    return process.kill(pid, 0); // Signal 0 only asks whether the process exists.
  } catch (error) {
    return /** @type {NodeJS.ErrnoException} */ (error).code === "EPERM";
  }
}
