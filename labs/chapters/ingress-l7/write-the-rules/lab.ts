import type { World } from "@workbook/engine";
import { fork } from "../../../checks/fork.ts";
import { atTheEnd } from "../../../checks/moment.ts";
import type { Check, Evidence, Failure, Lab } from "../../../model/lab.ts";
import { QUIET_PLAY } from "../../../authoring/quiet-play.ts";
import { CLUSTER, GRADED, STARTED, visit } from "../front-door.ts";
import { solution } from "./solution.ts";
import { start } from "./start.ts";

/** Who must answer. */
const URLS: Readonly<Record<string, string>> = {
  "https://shop.example/": "shop",
  "https://shop.example/cart": "shop",
  "https://shop.example/api": "api",
  "https://shop.example/api/orders": "api",
  "https://shop.example/apiary": "shop",
  "https://shop.example/api/v2/items/7": "api",
  "https://shop.example/help/api": "shop",
  "https://blog.example/": "404",
  "https://blog.example/api": "404",
  "https://www.shop.example/": "404",
};

/** What has to go, so that the other API is alone. */
const OTHERS: Readonly<Record<string, string>> = {
  ingress: "kubectl delete httproutes,gateways --all",
  gateway: "kubectl delete ingresses --all",
};

export const writeTheRules: Lab = {
  id: "ingress-l7/write-the-rules",
  version: 2,
  kind: "YAML authoring",
  claims: ["000-79", "002-03", "002-04", "003-132", "003-142", "003-161"],
  cluster: CLUSTER,
  graded: GRADED,
  seed: 354,
  files: start,
  setUp: ["kubectl apply -f programs.yaml -f secret.yaml", ...STARTED],
  handIn: ["kubectl apply -f ingress.yaml -f gateway.yaml"],
  mayChange: [],
  predictions: [],
  play: { ...QUIET_PLAY, lengthMillis: () => 3000 },
  checks: Object.keys(OTHERS).flatMap((api) => [routes(api), certificate(api)]),
  tells: [],
  diagnoses: [
    { reason: "no-class", checks: ["ingress"], misconception: "ingress-l7/object-is-enough", fits: hasNoClass },
  ],
  solution,
  simulatedOnly: "add-ons",
};

function alone(world: World, api: string): World {
  return fork(world, [{ command: OTHERS[api] ?? "" }, { waitMillis: 2000 }]).world;
}

/** All URLs lead where they should, whatever the certificate says. */
function routes(api: string): Check {
  return atTheEnd({ id: api, points: 3 }, ({ world }) => {
    const there = alone(world, api);
    return Object.entries(URLS)
      .map(([url, wanted]) => difference(api, url, { wanted, found: answerOf(there, url) }))
      .find((failure) => failure !== undefined);
  });
}

function answerOf(world: World, url: string): string {
  const { status, text } = visit(world, url);
  return status === 200 ? text : status === 404 ? "404" : `an error (${status})`;
}

function difference(
  reason: string,
  url: string,
  { wanted, found }: { readonly wanted: string; readonly found: string },
): Failure | undefined {
  return wanted === found ? undefined : { kind: "failed", reason, facts: { url, wanted, found } };
}

/** A browser that trusts the shop's authority, and looks at the name, goes on. */
function certificate(api: string): Check {
  const reason = `${api}-certificate`;
  return atTheEnd({ id: reason, points: 2 }, ({ world }) => {
    const { status } = visit(alone(world, api), "https://shop.example/", "--cacert ca.crt");
    return status === 0 ? { kind: "failed", reason, facts: {} } : undefined;
  });
}

function hasNoClass({ submission }: Evidence): boolean {
  return submission.files["ingress.yaml"]?.includes("ingressClassName") !== true;
}
