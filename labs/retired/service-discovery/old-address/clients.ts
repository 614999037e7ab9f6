import { type Fault, trafficOf } from "@workbook/engine";
import { observe, show, succeeded } from "../../../authoring/steps.ts";
import type { Step } from "../../../scenario/step.ts";

/** Tests which of four kinds of client still reach a Service after it is deleted and recreated. */

const IMAGE = "curlimages/curl:8.16.0";
const NAME = "web.default.svc.cluster.local";

const START_CLIENTS: readonly string[] = [
  `kubectl run reader --image=${IMAGE} --command -- sleep 100000`,
  `kubectl run keeper --image=${IMAGE} --command -- sh -c 'dig +short ${NAME} > /tmp/web; sleep 100000'`,
];

/** A connection that is opened once and used for all requests. */
const OPEN_CONNECTION: Fault = {
  kind: "traffic",
  client: {
    name: "open",
    to: { service: "default/web" },
    exchange: { kind: "http", port: 80, path: "/" },
    ratePerSecond: 1,
    isKeptAlive: true,
  },
};

const REPLACE_SERVICE: readonly string[] = ["kubectl delete service web", "kubectl apply -f service.yaml"];

const SHOW_SERVICE = show("kubectl get service web");

const RECREATE: readonly Step[] = [SHOW_SERVICE, ...REPLACE_SERVICE, SHOW_SERVICE, "sleep 60"];

/** Each kind of client is started, the Service is recreated, and the client tries again. */
export const CLIENTS: Readonly<Record<string, readonly Step[]>> = {
  variable: callAfterRecreation("reader", "$WEB_SERVICE_HOST"),
  "first-answer": callAfterRecreation("keeper", "$(cat /tmp/web)"),
  "each-time": callAfterRecreation("reader", "web"),
  open: [
    OPEN_CONNECTION,
    "sleep 5",
    ...RECREATE,
    observe("works", ({ world }) => trafficOf(world, "open")?.failed === 0),
  ],
};

function callAfterRecreation(pod: string, address: string): readonly Step[] {
  return [
    ...START_CLIENTS,
    "sleep 20",
    ...RECREATE,
    `kubectl exec ${pod} -- sh -c 'curl -sS -m 2 -o /dev/null http://${address} && echo reached'`,
    observe("works", succeeded),
  ];
}
