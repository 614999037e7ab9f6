// The modeled applications and database clients. Few labs need them, so the page loads this part on demand.
import { mysqlClient } from "../databases/mysql-client.ts";
import { pgIsReady, psql } from "../databases/psql.ts";
import { redisCli } from "../databases/redis-cli.ts";
import { configurationError } from "../databases/redis-directives.ts";
import { runInitScripts, serveDatabase, syncReplica } from "../databases/serve.ts";
import type { ApplicationName } from "../../os/processes/server-program.ts";
import { api, startApi } from "./api.ts";
import { echoServer, echoserver, netexec, whoami } from "./echo.ts";
import { frontend } from "./frontend.ts";
import { guestbook } from "./guestbook.ts";
import { startMetricsStore } from "./metrics-store.ts";
import type { Application } from "./request.ts";
import { runStorefrontRound, startStorefront } from "./storefront.ts";
import { wordpress } from "./wordpress.ts";

const web: Readonly<Record<ApplicationName, Application>> = {
  echoserver,
  "echo-server": echoServer,
  netexec,
  whoami,
  api,
  frontend,
  guestbook,
  wordpress,
};

const respond = (name: ApplicationName, ...args: Parameters<Application>): ReturnType<Application> =>
  web[name](...args);

export const applications: {
  readonly respond: typeof respond;
  readonly startApi: typeof startApi;
  readonly startMetricsStore: typeof startMetricsStore;
  readonly startStorefront: typeof startStorefront;
  readonly runStorefrontRound: typeof runStorefrontRound;
  readonly serveDatabase: typeof serveDatabase;
  readonly syncReplica: typeof syncReplica;
  readonly initialized: typeof runInitScripts;
  readonly redisConfigurationError: typeof configurationError;
  readonly redisCli: typeof redisCli;
  readonly mysqlClient: typeof mysqlClient;
  readonly psql: typeof psql;
  readonly pgIsReady: typeof pgIsReady;
} = {
  respond,
  startApi,
  startMetricsStore,
  startStorefront,
  runStorefrontRound,
  serveDatabase,
  syncReplica,
  initialized: runInitScripts,
  redisConfigurationError: configurationError,
  redisCli,
  mysqlClient,
  psql,
  pgIsReady,
};
