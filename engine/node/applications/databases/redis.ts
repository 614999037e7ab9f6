// The commands of a Redis server: strings, lists and passwords. redis-admin.ts has those about the server.
// Source of the replies: Redis 8.8.
import { matches } from "../../../foundations/formats/glob.ts";
import type { DatabaseView } from "../../../network/stack/exchange.ts";
import { isPersistent, isReadOnly, leaderOf } from "./live-settings.ts";
import { isTooLarge, STORE_LIMIT } from "./store.ts";

export type RedisReply =
  | string
  | number
  | null
  | RedisList
  /** Text that redis-cli prints as it is. */
  | { readonly verbatim: string }
  | { readonly status: string }
  | { readonly error: string }
  | { readonly notSimulated: string };

export type RedisList = readonly (string | number | null | RedisList)[];

export interface RedisRequest {
  readonly words: readonly string[];
  readonly password?: string | undefined;
  /** The connection is already authenticated, which outlasts a change of the password. */
  readonly isLoggedIn?: boolean;
  /** The address of the server that sends it for MIGRATE. */
  readonly source?: string | undefined;
}

type Keyspace = Map<string, string>;
type Settings = DatabaseView["settings"];

interface Command {
  /** The least and the greatest number of arguments that are simulated. */
  readonly arity: readonly [number, number];
  readonly writes?: true;
  /** The type that its first argument must have, if that key exists. */
  readonly type?: "string" | "list";
  readonly run: (
    data: Keyspace,
    args: readonly [string, string, ...string[]],
    settings: Settings,
  ) => RedisReply | undefined;
}

const OK = { status: "OK" };
export const READ_ONLY = "READONLY You can't write against a read only replica.";
const MANY = Number.POSITIVE_INFINITY;
const NOT_INTEGER = { error: "ERR value is not an integer or out of range" };

/** A list is stored as this character, followed by its items in JSON. */
const LIST_MARKER = "\u0000";

function typeOf(value: string | undefined): string {
  if (value === undefined) return "none";
  return value.startsWith(LIST_MARKER) ? "list" : "string";
}

function listAt(data: Keyspace, key: string): readonly string[] {
  return JSON.parse(data.get(key)?.slice(1) ?? "[]") as readonly string[];
}

function setList(data: Keyspace, key: string, items: readonly string[]): number {
  if (items.length === 0) data.delete(key);
  else data.set(key, LIST_MARKER + JSON.stringify(items));
  return items.length;
}

function pop(data: Keyspace, key: string, at: 0 | -1): RedisReply {
  const items = listAt(data, key);
  setList(data, key, items.toSpliced(at, 1));
  return items.at(at) ?? null;
}

function increase(data: Keyspace, key: string, by: string): RedisReply {
  const current = data.get(key) ?? "0";
  if (![current, by].every((text) => /^-?\d{1,15}$/.test(text))) return NOT_INTEGER;
  data.set(key, String(Number(current) + Number(by)));
  return Number(current) + Number(by);
}

function rename(data: Keyspace, key: string, newKey: string): RedisReply {
  const value = data.get(key);
  if (value === undefined) return { error: "ERR no such key" };
  data.delete(key);
  data.set(newKey, value);
  return OK;
}

function renameIfFree(data: Keyspace, key: string, newKey: string): RedisReply {
  if (data.has(key) && data.has(newKey)) return 0;
  const reply = rename(data, key, newKey);
  return reply === OK ? 1 : reply;
}

function setAll(data: Keyspace, args: readonly string[]): RedisReply {
  if (args.length % 2 === 1) return { error: "ERR wrong number of arguments for 'mset' command" };
  for (let at = 0; at < args.length; at += 2) data.set(args[at] ?? "", args[at + 1] ?? "");
  return OK;
}

function range(data: Keyspace, [key, start, stop = ""]: readonly [string, string, ...string[]]): RedisReply {
  if (![start, stop].every((text) => /^-?\d+$/.test(text))) return NOT_INTEGER;
  return listAt(data, key).slice(Number(start), Number(stop) === -1 ? undefined : Number(stop) + 1);
}

const DEFAULTS = {
  maxmemory: "0",
  "maxmemory-policy": "noeviction",
  appendonly: "no",
  port: "6379",
  dir: "/data",
  requirepass: "",
  masterauth: "",
  "replica-read-only": "yes",
  save: "3600 1 300 100 60 10000",
};

/** `2m` counts in powers of 1000, `2mb` in powers of 1024. */
function bytesOf(size: string): number {
  const [, count, unit = "", binary] = /^(\d+)([kmg]?)(b)?$/.exec(size.toLowerCase()) ?? [];
  return Number(count) * (binary === undefined ? 1000 : 1024) ** ["", "k", "m", "g"].indexOf(unit);
}

function config(
  _: Keyspace,
  [verb, name]: readonly [string, string, ...string[]],
  settings: Settings,
): RedisReply | undefined {
  const replicaof = leaderOf(settings)?.join(" ") ?? "";
  const value = new Map(Object.entries({ ...DEFAULTS, ...settings, replicaof, slaveof: replicaof })).get(
    name.toLowerCase(),
  );
  if (verb.toLowerCase() !== "get" || value === undefined) return undefined;
  return [name, name.toLowerCase() === "maxmemory" ? String(bytesOf(value)) : value];
}

const FLUSH: Command = { arity: [0, 0], writes: true, run: (data) => (data.clear(), OK) };
const DELETE: Command = {
  arity: [1, MANY],
  writes: true,
  run: (data, keys) => keys.filter((key) => data.delete(key)).length,
};
const STRING_WRITE = { writes: true, type: "string" } as const;
const LIST_WRITE = { writes: true, type: "list" } as const;

const COMMANDS: Readonly<Record<string, Command>> = {
  ping: { arity: [0, 0], run: () => ({ status: "PONG" }) },
  echo: { arity: [1, 1], run: (_, [text]) => text },
  get: { arity: [1, 1], type: "string", run: (data, [key]) => data.get(key) ?? null },
  set: { arity: [2, 2], writes: true, run: (data, [key, value]) => (data.set(key, value), OK) },
  mset: { arity: [2, MANY], writes: true, run: setAll },
  setnx: {
    arity: [2, 2],
    writes: true,
    run: (data, [key, value]) => (data.has(key) ? 0 : (data.set(key, value), 1)),
  },
  mget: {
    arity: [1, MANY],
    run: (data, keys) => keys.map((key) => (typeOf(data.get(key)) === "string" ? (data.get(key) ?? null) : null)),
  },
  del: DELETE,
  unlink: DELETE,
  rename: { arity: [2, 2], writes: true, run: (data, [key, newKey]) => rename(data, key, newKey) },
  renamenx: { arity: [2, 2], writes: true, run: (data, [key, newKey]) => renameIfFree(data, key, newKey) },
  exists: { arity: [1, MANY], run: (data, keys) => keys.filter((key) => data.has(key)).length },
  keys: { arity: [1, 1], run: (data, [pattern]) => [...data.keys()].filter((key) => matches(pattern, key)) },
  type: { arity: [1, 1], run: (data, [key]) => ({ status: typeOf(data.get(key)) }) },
  dbsize: { arity: [0, 0], run: (data) => data.size },
  flushall: FLUSH,
  flushdb: FLUSH,
  incr: { arity: [1, 1], ...STRING_WRITE, run: (data, [key]) => increase(data, key, "1") },
  decr: { arity: [1, 1], ...STRING_WRITE, run: (data, [key]) => increase(data, key, "-1") },
  incrby: { arity: [2, 2], ...STRING_WRITE, run: (data, [key, by]) => increase(data, key, by) },
  rpush: {
    arity: [2, MANY],
    ...LIST_WRITE,
    run: (data, [key, ...items]) => setList(data, key, [...listAt(data, key), ...items]),
  },
  lpush: {
    arity: [2, MANY],
    ...LIST_WRITE,
    run: (data, [key, ...items]) => setList(data, key, [...items.toReversed(), ...listAt(data, key)]),
  },
  lpop: { arity: [1, 1], ...LIST_WRITE, run: (data, [key]) => pop(data, key, 0) },
  rpop: { arity: [1, 1], ...LIST_WRITE, run: (data, [key]) => pop(data, key, -1) },
  llen: { arity: [1, 1], type: "list", run: (data, [key]) => listAt(data, key).length },
  lindex: {
    arity: [2, 2],
    type: "list",
    run: (data, [key, index]) => (/^-?\d+$/.test(index) ? (listAt(data, key).at(Number(index)) ?? null) : undefined),
  },
  lrange: { arity: [3, 3], type: "list", run: range },
  save: { arity: [0, 0], run: (_, __, settings) => (isPersistent(settings) ? OK : undefined) },
  bgsave: {
    arity: [0, 0],
    run: (_, __, settings) => (isPersistent(settings) ? { status: "Background saving started" } : undefined),
  },
  config: { arity: [2, 2], run: config },
};

/** Why the server does not accept a password; undefined if it does. */
export function authenticationProblem(settings: Settings, password: string): string | undefined {
  const required = settings["requirepass"] ?? "";
  if (required === "")
    return "ERR AUTH <password> called without any password configured for the default user. Are you sure your configuration is correct?";
  return password === required ? undefined : "WRONGPASS invalid username-password pair or user is disabled.";
}

export function isAuthenticated(settings: Settings, { password, isLoggedIn }: Omit<RedisRequest, "words">): boolean {
  return isLoggedIn === true || [password, ""].includes(settings["requirepass"] ?? "");
}

/** Executes a command and changes `data` in place. */
export function executeRedis(data: Keyspace, settings: Settings, { words, ...login }: RedisRequest): RedisReply {
  const [typedName = "", ...args] = words;
  const name = typedName.toLowerCase();
  const command = Object.hasOwn(COMMANDS, name) ? COMMANDS[name] : undefined;
  const unsupported = { notSimulated: words.join(" ") };
  if (command !== undefined && args.length < command.arity[0] && name !== "config")
    return { error: `ERR wrong number of arguments for '${name}' command` };
  if (!isAuthenticated(settings, login)) return { error: "NOAUTH Authentication required." };
  if (command === undefined || args.length < command.arity[0] || args.length > command.arity[1]) return unsupported;
  const refusal = refusalOf(command, data.get(args[0] ?? ""), settings);
  if (refusal !== undefined) return { error: refusal };
  const reply = command.run(data, args as [string, string, ...string[]], settings);
  if (isTooLarge(data)) return { notSimulated: STORE_LIMIT };
  return reply === undefined ? unsupported : reply;
}

function refusalOf({ writes, type }: Command, value: string | undefined, settings: Settings): string | undefined {
  if (writes === true && isReadOnly(settings)) return READ_ONLY;
  if (type === undefined || value === undefined || value.startsWith(LIST_MARKER) === (type === "list"))
    return undefined;
  return "WRONGTYPE Operation against a key holding the wrong kind of value";
}
