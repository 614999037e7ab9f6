import { constants, setPriority } from "node:os";
import { afterAll } from "vitest";

// The worker lowers its own priority. If all of Vitest had a low one, a busy machine could exceed the time that a worker has to start.
setPriority(constants.priority.PRIORITY_LOW);

const start = process.cpuUsage();

// oxlint-disable-next-line no-empty-pattern -- Vitest reads the names of fixtures from this pattern.
afterAll(({}, file) => {
  const { user, system } = process.cpuUsage(start);
  Object.assign(file.meta, { cpuMillis: (user + system) / 1000 });
});
