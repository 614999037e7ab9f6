// The real client 10.11 makes the same choices between a TCP listener and a Unix socket.
import { expect, test } from "vitest";
import { boot, exec, workers } from "../../index.ts";

const START = "kubectl run db --image=mariadb:11.8 --env=MARIADB_ROOT_PASSWORD=tea; sleep 60";
const { world } = exec(boot(workers(1), { seed: 1 }), `sleep 2; ${START}`);
const SOCKET = "--socket=/run/mysqld/mysqld.sock";

// Nothing listens on port 1, so only the socket leads to the server.
test.each([
  ["--port=1", false],
  [`--port=1 ${SOCKET}`, true],
  [`${SOCKET} --port=1`, false],
  ["--protocol=socket --port=1", false],
  ["--port=1 --protocol=socket", true],
  [`--port=1 --protocol=tcp ${SOCKET}`, true],
])("mariadb %s uses the socket: %s", (options, usesSocket) => {
  const { terminal } = exec(world, `kubectl exec db -- mariadb --password=tea ${options} -Ne 'SELECT 1'`);
  expect(terminal).toMatch(usesSocket ? /^1\n$/ : /Can't connect .* on 'localhost/);
});
