import { printProblem } from "../library/not-simulated.ts";
import type { CommandAnswer, CommandAsk, Invocation } from "../library/command.ts";
import type { EtcdctlArguments } from "./flags.ts";

/** A generator that yields I/O requests to the host and returns a result. */
export type EtcdctlSteps<Result> = Generator<CommandAsk, Result, CommandAnswer>;

export type Format = "simple" | "fields" | "json" | "table";

/** The arguments, connection settings and output format of a running command. */
export interface EtcdctlContext extends EtcdctlArguments {
  readonly invocation: Invocation;
  readonly endpoints: readonly string[];
  readonly format: Format;
  readonly isHex: boolean;
  readonly tls: ClientTls;
  /** `--command-timeout`. */
  readonly timeoutMillis: number;
}

export interface ClientTls {
  /** With any certificate file, an endpoint without a scheme uses TLS. */
  readonly isConfigured: boolean;
  /** Why a handshake with etcd would fail. */
  readonly problem?: string | undefined;
}

/** Exit codes. Source: etcd pkg/cobrautl/error.go. */
export const exitCodes = {
  ok: 0,
  error: 1,
  badConnection: 2,
  badInput: 3,
  badFeature: 4,
  interrupted: 5,
  badArgs: 128,
} as const;

export function* printOut(text: string): EtcdctlSteps<void> {
  yield { kind: "print", to: "stdout", text };
}

export function* printErr(text: string): EtcdctlSteps<void> {
  yield { kind: "print", to: "stderr", text };
}

/** Prints a usage error and returns its exit code. */
export function* badArgs(message: string): EtcdctlSteps<number> {
  yield* printProblem(`Error: ${message}\n`);
  return exitCodes.badArgs;
}

export function* fail(message: string, code: number = exitCodes.error): EtcdctlSteps<number> {
  yield* printProblem(`Error: ${message}\n`);
  return code;
}

export function flag(context: EtcdctlContext, name: string): string {
  return context.flags[name] ?? "";
}

export function isSet(context: EtcdctlContext, name: string): boolean {
  return context.flags[name] === "true";
}
