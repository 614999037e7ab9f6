import type { ExchangeView } from "@workbook/engine";
import { expect, test } from "vitest";
import { queriesAround } from "./queries.ts";

function exchange(id: number, name: string, response?: string): ExchangeView {
  const client = "10.244.0.2:40000";
  const server = "10.96.0.10:53";
  const at = { namespace: "client", interface: "", step: "process" };
  const query = { protocol: "UDP", source: client, destination: server, summary: `7+ A? ${name}. (40)` } as const;
  const hops = [{ ...at, packet: 0, decision: "sent", after: query }];
  const after = { ...query, source: server, destination: client, summary: response ?? "" };
  return {
    id,
    at: id,
    hops: response === undefined ? hops : [...hops, { ...at, packet: 1, decision: "delivered", after }],
  };
}

function results(...exchanges: readonly [ExchangeView, ...ExchangeView[]]): readonly string[] {
  return queriesAround({ hosts: [], moreHosts: 0, exchanges }, exchanges[0]).map(
    ({ name, result }) => `${name}: ${result}`,
  );
}

test("a lookup lists each name of the search list with its answer, and ends before the next command", () => {
  expect(
    results(
      exchange(1, "web.a", "7 NXDomain*- 0/1/0 (133)"),
      exchange(2, "web.b", "7*- 1/0/0 A 10.96.0.50 (70)"),
      exchange(900, "db"),
    ),
  ).toEqual(["web.a: NXDOMAIN", "web.b: 10.96.0.50"]);
});

test("a query without a response says so", () => {
  expect(results(exchange(1, "web.a"))).toEqual(["web.a: no response"]);
});
