import type { World } from "@workbook/engine";
import { fork } from "../../../checks/fork.ts";
import { atTheEnd } from "../../../checks/temporal.ts";
import {
  describeRequest,
  curlOptionsOf,
  type SampleRequest,
  requestsFor,
} from "../../../checks/network/routing-samples.ts";
import { memoizeByWorld } from "../../../checks/network/pings.ts";
import type { Evaluator, Evidence } from "../../../model/lab.ts";
import type { LabCode } from "../../../model/lab-code.ts";
import { requestViaIngress } from "../ingress-cluster.ts";
import { type Fact, phrase } from "../../../model/phrase.ts";

const TEST_INPUTS = {
  hosts: ["shop.example"],
  otherHosts: ["blog.example", "www.shop.example"],
  paths: ["/", "/api", "/apiary", "/api/v2/items/7", "/help/api"],
};

function expectedResponse({ host, path }: SampleRequest): string {
  if (host !== "shop.example") return "404";
  return /^\/api(?:$|[/?])/.test(path) ? "api" : "shop";
}

/** For each API, the command that deletes the other API's objects, so that each is tested alone. */
const DELETE_OTHER_API: Readonly<Record<string, string>> = {
  ingress: "kubectl delete httproutes,gateways --all",
  gateway: "kubectl delete ingresses --all",
};

export const code: LabCode = {
  checks: {
    ingress: checkRouting("ingress"),
    "ingress-certificate": checkCertificate("ingress"),
    gateway: checkRouting("gateway"),
    "gateway-certificate": checkCertificate("gateway"),
  },
  diagnoses: [
    { reason: "no-class", checks: ["ingress"], misconception: "ingress-l7/object-is-enough", fits: hasNoClass },
  ],
};

const FORK_BY_API = new Map(
  Object.entries(DELETE_OTHER_API).map(([api, command]) => [
    api,
    memoizeByWorld((world) => fork(world, [command, "sleep 2"]).world),
  ]),
);

function withOnlyApi(world: World, api: string): World {
  return FORK_BY_API.get(api)?.(world) ?? world;
}

/** Every request must reach its backend. This check skips TLS verification. */
function checkRouting(api: string): Evaluator {
  return atTheEnd(({ world }) => {
    const isolated = withOnlyApi(world, api);
    for (const request of requestsFor(isolated, TEST_INPUTS)) {
      const wanted = expectedResponse(request);
      const found = responseTo(isolated, request);
      if (wanted !== found)
        return { kind: "failed", reason: api, facts: { url: describeRequest(request), wanted, found } };
    }
    return undefined;
  });
}

function responseTo(world: World, request: SampleRequest): Fact {
  const { status, text } = requestViaIngress(
    world,
    `https://${request.host}${request.path}`,
    `-k ${curlOptionsOf(request)}`,
  );
  if (status === 200) return text;
  return status === 404 ? "404" : phrase("error", { status });
}

/** A client that trusts the shop's CA and verifies the host name must be able to connect. */
function checkCertificate(api: string): Evaluator {
  const reason = `${api}-certificate`;
  return atTheEnd(({ world }) => {
    const { status } = requestViaIngress(withOnlyApi(world, api), "https://shop.example/", "--cacert ca.crt");
    return status === 0 ? { kind: "failed", reason, facts: {} } : undefined;
  });
}

function hasNoClass({ submission }: Evidence): boolean {
  return submission.files["ingress.yaml"]?.includes("ingressClassName") !== true;
}
