// Which configuration a Redis server refuses. Source: `CONFIG GET *` and the error messages of Redis 8.8.

/** A trailing `*` covers a family of directives. */
const DIRECTIVES: readonly string[] = (
  "acl* active* always-show-logo aof* appenddirname appendfilename appendfsync appendonly array-* auto-aof-* bgsave* bind bind-source-addr bio* " +
  "busy-reply-threshold client-* cluster-* crash-* daemonize databases dbfilename dir disable-thp dynamic-hz enable-* hash-max-* hide-user-data-from-log " +
  "hll-* hz ignore-warnings include io-threads* jemalloc-bg-thread key-memory-histograms latency-* lazyfree-* lfu-* list-* loadmodule locale-collate logfile " +
  "loglevel lookahead lua-time-limit masterauth masteruser max-new-* maxclients maxmemory maxmemory-clients maxmemory-eviction-tenacity maxmemory-policy " +
  "maxmemory-samples min-replicas-* min-slaves-* no-appendfsync-on-rewrite notify-keyspace-events oom-score-adj* pidfile port proc-title-template " +
  "propagation-error-behavior protected-mode proto-max-bulk-len rdb* rename-command repl-* replica-* replicaof requirepass sanitize-dump-payload save " +
  "sentinel server* set-* shutdown-* slave-* slaveof slowlog-* socket-mark-id stop-writes-on-bgsave-error stream-* supervised syslog-* tcp-* timeout tls-* " +
  "tracking-table-max-keys unixsocket unixsocketperm user vset-* zset-max-* search-* ts-* bf-* cf-*"
).split(" ");

const POLICIES = /^(?:noeviction|volatile-ttl|(?:volatile|allkeys)-(?:lru|lfu|lrm|random))$/i;

function problemOf(name: string, value: string): string | undefined {
  if (!DIRECTIVES.some((known) => (known.endsWith("*") ? name.startsWith(known.slice(0, -1)) : known === name)))
    return "Bad directive or wrong number of arguments";
  if (name === "maxmemory" && !/^\d+(?:[kmg]b?|b)?$/i.test(value)) return "argument must be a memory value";
  if (name === "port" && !/^\d+$/.test(value)) return "argument couldn't be parsed into an integer";
  if (/^(?:appendonly|(?:replica|slave)-read-only)$/.test(name) && !/^(?:yes|no)$/i.test(value))
    return "argument must be 'yes' or 'no'";
  if (name !== "maxmemory-policy" || POLICIES.test(value)) return undefined;
  return "argument(s) must be one of the following: volatile-lru, volatile-lfu, volatile-random, volatile-ttl, allkeys-lru, allkeys-lfu, allkeys-random, noeviction";
}

/** What the server prints before it exits; undefined if the configuration is valid. */
export function configurationError(settings: Readonly<Record<string, string>>): string | undefined {
  for (const [name, value] of Object.entries(settings)) {
    const problem = problemOf(name, value);
    if (problem !== undefined) return `\n*** FATAL CONFIG FILE ERROR ***\n>>> '${name} ${value}'\n${problem}\n`;
  }
  return undefined;
}
