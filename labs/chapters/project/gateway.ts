// Requests from the internet, which reach the shop through its Gateway.
import { type Api, objectsIn, type World } from "@workbook/engine";
import { valuesAt } from "../../checks/goals.ts";
import { type Fact, phrase } from "../../model/phrase.ts";
import { quoted } from "./parts.ts";

const ADDRESS = "203.0.113.10";
const GROUP = "gateway.networking.k8s.io";

/** A command that prints the response with its headers. `options` are further ones of curl. */
export function visit(url: string, options: string = ""): string {
  const host = url.split("/")[2] ?? "";
  const target = url.startsWith("https:") ? `--cacert /tmp/tea.crt --resolve ${host}:443` : `--resolve ${host}:80`;
  return `curl -sSi -m 6 ${target}:${ADDRESS} ${options} ${url}`.replace("  ", " ");
}

export function statusOf(response: string): number | undefined {
  const [, status] = /^HTTP\/\S+ (\d+)/.exec(response) ?? [];
  return status === undefined ? undefined : Number(status);
}

/** The status line of a response, or curl's error. */
export function firstLineOf(response: string): string {
  return quoted(response.split("\n")[0]);
}

/** The first complaint in the status of a namespace's Gateways and routes, or else how many of them there are. */
export function routingIn(world: World, namespace: string): Fact {
  const [gateways = [], routes = []] = ["gateways", "httproutes"].map((plural) =>
    objectsIn(world, { group: GROUP, plural, namespace }),
  );
  for (const object of [...gateways, ...routes]) {
    const conditions = ["status.conditions.*", "status.listeners.*.conditions.*", "status.parents.*.conditions.*"]
      .flatMap((path) => valuesAt(object, path) as readonly Api.Condition[])
      .filter(({ type }) => type !== "Conflicted");
    const { type, reason } = conditions.find(({ status }) => status !== "True") ?? {};
    if (type !== undefined)
      return phrase("routing-refused", {
        object: `${object.kind} ${object.metadata.name}`,
        type,
        reason: reason ?? "",
      });
  }
  return phrase("routing-counts", { namespace, gateways: gateways.length, routes: routes.length });
}
