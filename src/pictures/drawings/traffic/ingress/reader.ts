// An HTTP request and the Ingress rules that it is compared with.
import { outcomeOf } from "@workbook/engine";
import type { PictureResult, Reader, RecordedRun } from "../../contract.ts";
import { listObjects } from "../../reading/lookup.ts";
import { matchesPath } from "../requests/matches-path.ts";

export interface IngressRule {
  readonly host: string;
  readonly path: string;
  readonly service: string;
  readonly matches: boolean;
  /** Whether its Service responded. */
  readonly hasWon: boolean;
}

export interface IngressPicture {
  readonly address: string;
  readonly host: string;
  readonly path: string;
  /** `404 Not Found` */
  readonly status: string;
  readonly rules: readonly IngressRule[];
}

const REVEAL = 0.8;

export const ingressReader: Reader<"ingress", IngressPicture> = { read: ingressOf };

/** The run must end with `curl -v`, and each backend must respond with the name of its Service. */
function ingressOf({ execution: { world, commands } }: RecordedRun): PictureResult<IngressPicture> {
  const command = commands.at(-1);
  const output = command === undefined ? "" : outcomeOf(world, command.number).terminal;
  const read = (pattern: RegExp): string => {
    const value = pattern.exec(output)?.[1];
    if (value === undefined) throw new Error("the ingress picture needs a run that ends with `curl -v` and a response");
    return value;
  };
  const address = read(/Trying ([\d.]+)/);
  const host = read(/^> Host: (\S+)/m);
  const path = read(/^> [A-Z]+ ([^\s?]+)/m);
  const ingresses = listObjects(world, "ingresses");
  const rules = ingresses
    .flatMap(({ spec }) => spec?.rules ?? [])
    .flatMap((rule) => {
      const ruleHost = rule.host ?? "*";
      if (ruleHost.includes("*")) throw new Error("the ingress picture draws only rules with an exact host");
      return (rule.http?.paths ?? []).map((entry) => ({
        host: ruleHost,
        path: entry.path ?? "/",
        service: entry.backend.service?.name ?? "",
        matches:
          ruleHost === host && matchesPath({ path: entry.path ?? "/", isExact: entry.pathType === "Exact" }, path),
      }));
    });
  if (rules.length === 0) throw new Error("the ingress picture needs an Ingress with rules");
  const winner = rules.find(({ matches, service }) => matches && output.split(/\r?\n/).includes(service));
  const judged = rules.map((rule) => ({ ...rule, hasWon: rule === winner }));
  return { data: { address, host, path, status: read(/^< HTTP\S+ (.+)/m), rules: judged }, reveal: REVEAL };
}
