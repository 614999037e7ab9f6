// The workbook's own images, each of which shows one behavior for a lab.
import {
  ALWAYS_OK,
  AT_ONCE,
  OK_WITH_DEPENDENCIES,
  drains,
  type Image,
  image,
  server,
  STOPS_AT_ONCE,
  OK_WHEN_READY,
} from "./image.ts";
import type { ServerProgram } from "../../os/processes/task.ts";

/** An image with one server as its only program. */
function singleServerImage(name: string, parts: Partial<ServerProgram>): Image {
  const program = server({ name, signals: { TERM: drains(100) }, logLines: [`${name}: starting`], ...parts });
  return image([`workbook.example/${name}`], {
    sizeBytes: 12_000_000,
    entrypoint: [`/${name}`],
    command: [],
    servers: { [name]: program },
  });
}

/**
 * Starts listening after a random 40 to 200 s (START_SECONDS). Later it hangs (HANG_AFTER_SECONDS): it accepts
 * connections but never responds. Chapter 24, lab 2.
 */
export const slowStarter: Image = singleServerImage("slow-starter", {
  ports: [{ port: 8080, protocol: "http" }],
  paths: { "/": OK_WHEN_READY, "/healthz": OK_WHEN_READY, "/ready": OK_WHEN_READY },
  listenMillis: { from: 40_000, to: 200_000 },
  hangAfterMillis: { from: 60_000, to: 240_000 },
});

/** Its `/healthz` and `/ready` look at the database, `/livez` does not. Chapter 24, lab 3. DEPENDS_ON names the database. */
export const apiWithDatabase: Image = singleServerImage("api-with-database", {
  ports: [{ port: 8080, protocol: "http" }],
  paths: {
    "/": OK_WITH_DEPENDENCIES,
    "/healthz": OK_WITH_DEPENDENCIES,
    "/ready": OK_WITH_DEPENDENCIES,
    "/livez": ALWAYS_OK,
  },
  listenMillis: { from: 500, to: 2000 },
  dependencies: ["database:5432"],
});

/** A web service without dependencies. `/old` answers 301, which every probe counts as success. */
export const webApp: Image = singleServerImage("web-app", {
  ports: [{ port: 8080, protocol: "http" }],
  paths: {
    "/": OK_WHEN_READY,
    "/healthz": OK_WHEN_READY,
    "/livez": ALWAYS_OK,
    "/ready": OK_WHEN_READY,
    "/old": { status: 301, location: "/" },
  },
  listenMillis: { from: 500, to: 1500 },
});

/** web-app with a model of 740 MB in its image: a pull takes half a minute. Chapter 23, lab 3. */
export const heavyApp: Image = {
  ...singleServerImage("heavy-app", {
    ports: [{ port: 8080, protocol: "http" }],
    paths: { "/": OK_WHEN_READY, "/healthz": OK_WHEN_READY },
  }),
  sizeBytes: 740_000_000,
};

/** Speaks its own protocol over TCP: a probe can only see whether it accepts. */
export const tcpServer: Image = singleServerImage("tcp-server", { ports: [{ port: 9000, protocol: "tcp" }] });

/** A gRPC server with the standard health service (grpc.health.v1); the service `orders` is known by name too. */
export const grpcServer: Image = singleServerImage("grpc-server", {
  ports: [{ port: 50_051, protocol: "grpc" }],
  paths: { orders: OK_WHEN_READY },
  listenMillis: { from: 300, to: 800 },
});

/** A private image, which needs a pull secret for `workbook.example`. Chapter 23, lab 2. */
export const privateApp: Image = {
  ...singleServerImage("private-app", {
    ports: [{ port: 8080, protocol: "http" }],
    paths: { "/": OK_WHEN_READY, "/healthz": OK_WHEN_READY },
  }),
  account: { username: "learner", password: "secret" },
};

/** Has no port, and touches /tmp/heartbeat every 5 s while it makes progress. */
export const batchJob: Image = singleServerImage("batch-job", {
  heartbeat: { path: "/tmp/heartbeat", everyMillis: 5000 },
  listenMillis: AT_ONCE,
  logLines: ["batch-job: working"],
});

/** Takes 1 MiB more every second until its limit kills it. */
export const leaker: Image = singleServerImage("leaker", {
  ports: [{ port: 8080, protocol: "http" }],
  paths: { "/": OK_WHEN_READY, "/healthz": OK_WHEN_READY },
  memoryBytes: 16 * 1024 * 1024,
  leakBytesPerSecond: 1024 * 1024,
});

/** Locks up some time after its start: accepts, and never answers again. */
export const deadlocker: Image = singleServerImage("deadlocker", {
  ports: [{ port: 8080, protocol: "http" }],
  paths: { "/": OK_WHEN_READY, "/healthz": OK_WHEN_READY },
  hangAfterMillis: { from: 20_000, to: 60_000 },
});

/** A shell wrapper that is PID 1 and passes no signal on: it runs until it is killed. */
export const signalDeaf: Image = singleServerImage("signal-deaf", {
  ports: [{ port: 8080, protocol: "http" }],
  paths: { "/": OK_WHEN_READY, "/healthz": OK_WHEN_READY },
  signals: {},
});

/** Takes jobs from a queue; on TERM it finishes the one it has, which takes up to 20 s. */
export const queueWorker: Image = singleServerImage("queue-worker", {
  signals: { TERM: drains(20_000), INT: STOPS_AT_ONCE },
});

/** The two services of the incidents' applications. */
export const incidentImages: readonly Image[] = [
  singleServerImage("api", {
    ports: [{ port: 8080, protocol: "http" }],
    paths: { "/healthz": ALWAYS_OK, "/ready": OK_WHEN_READY },
    application: "api",
    applicationPath: "/api/",
    logLines: [],
    memoryBytes: 60_000_000,
    cpuMilli: 50,
    listenMillis: { from: 500, to: 900 },
  }),
  singleServerImage("worker", {
    ports: [{ port: 8080, protocol: "http" }],
    paths: {
      "/jobs": { status: 200, body: "queued", workMillis: 60, isQueued: true },
      "/healthz": ALWAYS_OK,
      "/ready": OK_WHEN_READY,
    },
    logLines: ["worker: listening on port {port}"],
    memoryBytes: 40_000_000,
  }),
];

/** A busy web service. It wants half a core, so a lower CPU limit slows its responses. */
function busyService(name: string): Image {
  return singleServerImage(name, {
    ports: [{ port: 8080, protocol: "http" }],
    paths: { "/": OK_WHEN_READY, "/healthz": ALWAYS_OK },
    latencyMillis: 40,
    cpuMilli: 500,
    memoryBytes: 80_000_000,
  });
}

export const shop: Image = busyService("shop");
export const boxOffice: Image = busyService("box-office");

/** Calls the services in BACKENDS for each request. */
export const frontend: Image = singleServerImage("frontend", {
  ports: [{ port: 8080, protocol: "http" }],
  paths: { "/healthz": ALWAYS_OK, "/ready": OK_WHEN_READY },
  application: "frontend",
  otherStatus: 200,
  memoryBytes: 30_000_000,
});

/** The server of the add-on `prometheus`. A separate simulation process answers its queries. */
export const prometheus: Image = singleServerImage("prometheus", {
  ports: [{ port: 9090, protocol: "http", handler: "monitoring/prometheus" }],
  memoryBytes: 120_000_000,
});

/** The applications of the outages that really happened. */
export const outageImages: readonly Image[] = [
  singleServerImage("storefront", {
    ports: [{ port: 8080, protocol: "http" }],
    paths: { "/": OK_WHEN_READY, "/healthz": ALWAYS_OK },
    logLines: [],
    cpuMilli: 200,
  }),
  singleServerImage("metrics-store", {
    ports: [{ port: 8080, protocol: "http" }],
    paths: { "/": OK_WHEN_READY, "/ready": OK_WHEN_READY },
    logLines: [],
    cpuMilli: 1000,
  }),
  singleServerImage("ingress-checker", {
    ports: [{ port: 8443, protocol: "http" }],
    paths: { "/validate": { status: 200, admission: "ingress-hosts" } },
  }),
];

/** A backend for ImagePolicyWebhook, with one policy on each path. */
export const imagePolicy: Image = singleServerImage("image-policy", {
  ports: [{ port: 8443, protocol: "http" }],
  paths: {
    "/tags": { status: 200, admission: "image-tags" },
    "/registries": { status: 200, admission: "image-registries" },
    "/healthz": OK_WHEN_READY,
  },
});

/** The proxy of the add-on `ingress-controller`. A separate simulation process applies the Ingress rules. */
export const ingressController: Image = singleServerImage("ingress-controller", {
  ports: [
    ...[80, 443].map((port) => ({ port, protocol: "http", handler: "control-plane/ingress-controller" }) as const),
    { port: 10_254, protocol: "http" },
  ],
  paths: { "/healthz": OK_WHEN_READY },
});
