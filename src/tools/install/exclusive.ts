// Lets one process install at a time. A learner may well run `workbook` while the first `npm start` is still installing.
import { mkdirSync } from "node:fs";
import { dirname, join } from "node:path";
import { setTimeout } from "node:timers/promises";
import { tryLock } from "../../disk/process-lock.ts";
import { root } from "../run.ts";

const LOCK = join(root, ".cache/install.lock");
const PAUSE_MILLIS = 250;

export async function exclusively(install: () => Promise<void>): Promise<void> {
  mkdirSync(dirname(LOCK), { recursive: true });
  let unlock = tryLock(LOCK);
  if (unlock === undefined) console.error("Waiting for another installation …");
  while (unlock === undefined) {
    await setTimeout(PAUSE_MILLIS);
    unlock = tryLock(LOCK);
  }
  try {
    await install();
  } finally {
    unlock();
  }
}
