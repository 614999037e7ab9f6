// Each bad day turns one of the shop's measures red without a protection, and leaves all green with it.
import { readdirSync, readFileSync } from "node:fs";
import { advance, exec, type Fault, inject, objectsIn, type ShopCustomers, shopHealthOf } from "@workbook/engine";
import { shopHistoryOf, type World, writeFile } from "@workbook/engine";
import { beforeAll, expect, test } from "vitest";
import { evaluateCondition } from "../../labs/checks/goals.ts";
import { shopCondition } from "../../labs/format/shop/condition.ts";
import type { ShopLimits } from "../../labs/format/spec.ts";
import { top } from "../structure/tree.ts";
import { ACCOUNTANT, openShop, run } from "./reference-shop.ts";

const MEASURES: ShopLimits = {
  requests: {},
  orders: {},
  receipts: { maxSeconds: 50 },
  report: { maxSeconds: 130, url: ACCOUNTANT },
};

/** The measures that are red, each with the id of its message. */
function redIn(world: World, { lastSeconds, ...limits }: ShopLimits = {}): readonly string[] {
  return Object.entries({ ...MEASURES, ...limits }).flatMap(([name, limit]) => {
    const found = evaluateCondition(shopCondition("", { [name]: limit, ...(lastSeconds && { lastSeconds }) }), world);
    return found === undefined ? [] : [(found as { readonly phrase: string }).phrase];
  });
}

type BadDayStep = string | Fault | ((world: World) => Fault);

function play(start: World, ...steps: readonly BadDayStep[]): World {
  return steps.reduce<World>((world, step) => {
    if (typeof step === "string") return run(world, step);
    return inject(world, typeof step === "function" ? step(world) : step);
  }, start);
}

const customers = (name: string, more: Partial<ShopCustomers> = {}): Fault => ({
  kind: "shop-customers",
  customers: { name, service: "web", ...more },
});
const hang =
  (app: string) =>
  (world: World): Fault => {
    const pod = objectsIn(world, { plural: "pods" }).find(({ metadata }) => metadata.labels?.["app"] === app);
    return { kind: "container", namespace: "default", pod: pod?.metadata.name ?? "", change: "hang" };
  };
const accountant = (condition: "hung" | "up"): Fault => ({ kind: "outside", name: "accountant", condition });
const release = (version: string): string =>
  `kubectl set image deployment/api api=workbook.example/tea-shop:${version}`;
const remove = (object: string, path: string): string =>
  `kubectl patch ${object} --type=json -p '[{"op":"remove","path":"${path}"}]'`;
const psql = (text: string): string => `kubectl exec database-0 -- psql -U shop -c "${text}"`;
const POD = "/spec/template/spec";
const UNPROBED = [remove("deployment/api", `${POD}/containers/0/readinessProbe`)];

let quiet: World;
let open: World;

beforeAll(() => {
  quiet = run(openShop(), "sleep 45");
  open = play(quiet, customers("regular"), "sleep 15");
});

interface Day {
  /** What the protected shop does first, and the unprotected one. */
  readonly protect?: readonly BadDayStep[];
  readonly expose?: readonly BadDayStep[];
  readonly events: readonly BadDayStep[];
  readonly limits?: ShopLimits;
  readonly red: readonly string[];
}

const DAYS: Readonly<Record<string, Day>> = {
  "a Pod is deleted": {
    expose: ["kubectl scale deployment/api --replicas=1; sleep 8"],
    events: [
      "kubectl delete $(kubectl get pods -l app=api -o name | head -1) --wait=false",
      customers("busy", { everySeconds: 5 }),
      "sleep 15",
    ],
    red: ["shop-status"],
  },
  "the password is changed": {
    expose: ["kubectl set env deployment/api --from=secret/database --prefix=DATABASE_; sleep 30"],
    events: [
      psql("ALTER USER shop PASSWORD 'second'"),
      `kubectl patch secret database -p '{"stringData":{"password":"second"}}'; sleep 110`,
    ],
    limits: { lastSeconds: 20 },
    red: ["shop-status", "shop-no-orders", "shop-no-orders"],
  },
  "a report hangs": {
    expose: [remove("cronjob/report", "/spec/jobTemplate/spec/activeDeadlineSeconds")],
    events: [accountant("hung"), "sleep 55", accountant("up"), "sleep 65"],
    red: ["shop-old-report"],
  },
  "a release starts slowly": { expose: UNPROBED, events: [release("1.1"), "sleep 30"], red: ["shop-status"] },
  "a release never becomes ready": { expose: UNPROBED, events: [release("1.2"), "sleep 45"], red: ["shop-status"] },
  "a receipt is half sent": {
    expose: [remove("deployment/worker", `${POD}/terminationGracePeriodSeconds`), "sleep 4"],
    events: [
      customers("wholesale", { quantity: 10, orders: 1 }),
      "sleep 5; kubectl rollout restart deployment/worker; sleep 40",
    ],
    red: ["shop-lost-receipts"],
  },
  "a worker stalls": {
    expose: [remove("deployment/worker", `${POD}/containers/0/livenessProbe`), "sleep 10"],
    events: [hang("worker"), "sleep 65"],
    red: ["shop-late-receipt"],
  },
  "the database's Pod is deleted": {
    expose: [remove("statefulset/database", `${POD}/containers/0/volumeMounts`), "sleep 20"],
    events: ["kubectl delete pod database-0; sleep 20"],
    limits: { requests: { maxFailed: 2 } },
    red: ["shop-lost-orders"],
  },
  "a table is dropped": {
    protect: ["kubectl exec database-0 -- pg_dump -U shop > dump.sql"],
    expose: ["echo 'SELECT 1;' > dump.sql"],
    events: [psql("DROP TABLE orders"), "sleep 10; kubectl exec -i database-0 -- psql -U shop < dump.sql; sleep 10"],
    red: ["shop-lost-orders"],
  },
  "version 2.0 is released": {
    protect: ["kubectl apply -f migrate.yaml; kubectl wait --for=condition=Complete job/migrate"],
    events: [release("2.0"), "sleep 80"],
    red: ["shop-status"],
  },
  "five times as many customers come": {
    expose: ["kubectl delete hpa worker"],
    events: [customers("sale", { everySeconds: 5, quantity: 2 }), "sleep 100"],
    red: ["shop-late-receipt"],
  },
};

test.each(Object.entries(DAYS))("%s", (_, { protect = [], expose = [], events, limits, red }) => {
  expect(redIn(play(open, ...protect, ...events), limits)).toEqual([]);
  expect(redIn(play(open, ...expose, ...events), limits)).toEqual(red);
});

test("a policy closes a route that orders have already taken", () => {
  const world = play(open, "sleep 30", `kubectl patch networkpolicy redis -p '{"spec":{"ingress":[]}}'; sleep 20`);
  expect(redIn(world)).toEqual(["shop-lost-receipts"]);
  expect(shopHealthOf(world).receipts.lost).toBe(2);
});

test("a queue that is emptied loses its receipts, and sending all again repeats the others", () => {
  const emptied = play(
    open,
    "kubectl scale deployment/worker --replicas=0; sleep 20; kubectl exec redis-0 -- redis-cli flushall; sleep 10",
  );
  expect(shopHealthOf(emptied).receipts).toMatchObject({ sent: 2, lost: 2, waiting: 1 });
  const resend = "kubectl exec deployment/web -- wget -qO- --post-data= api/internal/resend";
  const resent = play(emptied, resend, "kubectl scale deployment/worker --replicas=3; sleep 20");
  expect(redIn(resent)).toEqual(["shop-repeated-receipts"]);
  const history = shopHistoryOf(resent, { since: open.simulation.now, stepMillis: 10_000 });
  expect(history.slice(0, 4).map(({ receipts }) => receipts.lost)).toEqual([0, 0, 2, 0]);
  expect(history.slice(0, 4).map(({ requests }) => requests.total)).toEqual([1, 1, 1, 1]);
});

test("release 1.3 runs out of memory", () => {
  expect(exec(quiet, `${release("1.3")}; sleep 90; kubectl describe pods -l app=api`).stdout).toContain("OOMKilled");
});

test("an idle shop takes no steps", () => {
  const idle = run(quiet, "kubectl delete cronjob/report hpa/worker; sleep 20");
  const empty = run(idle, "kubectl scale deployment --all --replicas=0; sleep 20");
  const stepsOf = (world: World): number => advance(world, { for: 60_000 }).simulation.steps - world.simulation.steps;
  expect(stepsOf(idle)).toBeLessThan(stepsOf(empty) + 20);
});

test("customers reach it through a load balancer, and Prometheus has its metrics", () => {
  const monitored = openShop({ addOns: ["local-path-provisioner", "prometheus"], loadBalancers: ["203.0.113.10"] });
  const exposed = run(monitored, `kubectl patch service web -p '{"spec":{"type":"LoadBalancer"}}'; sleep 5`);
  const world = play(
    exposed,
    { kind: "shop-customers", customers: { name: "far", address: "203.0.113.10", orders: 2 } },
    "sleep 35",
  );
  expect(shopHealthOf(world).receipts.sent).toBe(2);
  const query = "promtool query instant http://worker-1:30090 'sum(shop_receipts_sent_total) + sum(shop_orders_total)'";
  expect(exec(world, query).stdout).toContain("=> 4 @");
});

test("its image builds from the reader's Dockerfile, and runs the model", () => {
  const directory = `${top}/labs/project/app`;
  const withFiles = readdirSync(directory).reduce(
    (world, name) => writeFile(world, `/home/learner/app/${name}`, readFileSync(`${directory}/${name}`, "utf8")),
    open,
  );
  const image = "registry.workbook.example/public/tea-shop:mine";
  const built = exec(withFiles, `docker build --build-arg VERSION=1.1 -t ${image} app`);
  expect(built.stdout + built.stderr).not.toContain("assumed");
  const world = run(
    built.world,
    `echo secret | docker login registry.workbook.example -u learner --password-stdin; docker push ${image}`,
    `kubectl set image deployment/web web=${image}; kubectl rollout status deployment/web; sleep 10`,
  );
  expect(exec(world, "kubectl exec deployment/web -- wget -qO- localhost:8080").stdout).toContain("Version 1.1");
  expect(exec(world, "kubectl logs deployment/web").stdout).toContain("changes to its code have no effect");
  expect(redIn(world)).toEqual([]);
});
