import { objectsIn, type Stored, type World } from "@workbook/engine";
import { firstOf } from "../../../checks/network/connections.ts";
import { outputOf } from "../../../checks/goals.ts";
import { ruleFailure } from "../../../checks/objects.ts";
import { fromTheStart } from "../../../checks/temporal.ts";
import type { Failure } from "../../../model/lab.ts";
import type { LabCode } from "../../../model/lab-code.ts";
import { firstLineOf, routingIn, statusOf, visit } from "../gateway.ts";

const SHOP = "https://tea.example";

/** The other paths of `web`, and those of `api`. */
const INTERNAL_PATHS = ["/metrics", "/internal/settings", "/healthz", "/ready", "/status", "/internal/queue"];

export const code: LabCode = {
  checks: {
    https: fromTheStart(({ world }) => findClosedPage(world) ?? findRefusedOrder(world)),
    "plain-http": fromTheStart(({ world }) => findOtherEntry(world) ?? findMissingRedirect(world)),
    internal: fromTheStart(({ world }) => findClosedPage(world) ?? findOpenPath(world)),
  },
};

function findClosedPage(world: World): Failure | undefined {
  const response = outputOf(world, [visit(`${SHOP}/`)]);
  if (response.includes('action="/orders"')) return undefined;
  return ruleFailure("https", { found: firstLineOf(response), cause: routingIn(world, "default") });
}

function findRefusedOrder(world: World): Failure | undefined {
  const response = outputOf(world, [visit(`${SHOP}/orders`, "-d tea=sencha")]);
  return statusOf(response) === 201 ? undefined : ruleFailure("https/orders", { found: firstLineOf(response) });
}

function findOtherEntry(world: World): Failure | undefined {
  const services = objectsIn(world, { plural: "services", namespace: "default" }) as readonly Stored.Service[];
  return firstOf(services, ({ metadata, spec }) => {
    const service = metadata.name;
    if (spec?.type === "LoadBalancer" || spec?.type === "NodePort")
      return ruleFailure("plain-http/service", { service, type: spec.type });
    const address = spec?.externalIPs?.[0];
    return address === undefined ? undefined : ruleFailure("plain-http/address", { service, address });
  });
}

function findMissingRedirect(world: World): Failure | undefined {
  return firstOf(["/", "/orders"], (path) => {
    const url = `http://tea.example${path}`;
    const response = outputOf(world, [visit(url)]);
    const [, location] = /^location: (\S+)/im.exec(response) ?? [];
    if (location?.replace(":443", "") === SHOP + path) return undefined;
    return ruleFailure("plain-http", { url, found: [firstLineOf(response), location ?? []].flat().join(" → ") });
  });
}

/** A stranger can also choose another protocol or host name. */
function findOpenPath(world: World): Failure | undefined {
  const urls = [
    ...INTERNAL_PATHS.map((path) => SHOP + path),
    "http://tea.example/metrics",
    "http://other.example/metrics",
    "https://other.example/metrics",
  ];
  return firstOf(urls, (url) => {
    const response = outputOf(world, [visit(url, "-k")]);
    return statusOf(response) === 200 ? ruleFailure("internal", { url }) : undefined;
  });
}
