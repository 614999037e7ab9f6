// nginx as `ps` shows it: a master process, and one worker for each CPU.
import type { ListedProcess } from "../../os/processes/task.ts";

/** The image's entrypoint scripts use up the lower PIDs. */
export const FIRST_WORKER_PID = 29;

/** The `nginx` user of the image. */
const WORKER_UID = 101;

/** The PIDs of the workers that nginx starts with. */
export function workersOf(cpus: number): readonly number[] {
  return Array.from({ length: cpus }, (_, index) => FIRST_WORKER_PID + index);
}

export function nginxProcesses(master: ListedProcess, pids: readonly number[]): readonly ListedProcess[] {
  const workers = pids.map((pid) => ({
    pid,
    isWorker: true,
    command: "nginx",
    title: "nginx: worker process",
    uid: master.uid || WORKER_UID,
    parent: master.pid,
    startedAt: master.startedAt ?? 0,
  }));
  return [{ ...master, title: "nginx: master process nginx -g daemon off;" }, ...workers];
}
