// nslookup of busybox 1.36 (networking/nslookup.c) and dig of BIND 9.18. Not modeled: other ports, records of types other than A, AAAA, CNAME, PTR and SRV.
import { fail, notSimulated } from "../../../foundations/posix/tool.ts";
import { stream } from "../../../foundations/kernel/prng.ts";
import { parseIpv4, reverseName } from "../../../network/stack/address.ts";
import { type NameAnswer, type NameRecord, type RecordType, outsideGapOf } from "../../../network/stack/resolve.ts";
import { printDay, printTime } from "../../../foundations/formats/date-text.ts";
import type { AppletCall, AppletResult } from "../processes/applet-call.ts";
import { candidatesOf, resolvConfOf, serverAt } from "../connections/resolver.ts";
import { recordGapsIn } from "../processes/output.ts";
import type { TaskContext } from "../processes/task.ts";
import type { DnsQueryResult } from "../processes/container-network.ts";

const TYPES: readonly RecordType[] = ["A", "AAAA", "CNAME", "SRV", "PTR"];

interface Query {
  readonly name: string;
  readonly type: RecordType;
}

/** `nslookup [-type=TYPE] NAME [SERVER]`. A name with a dot is never searched; each query is printed as its reply comes. */
export function nslookup({ words }: AppletCall, context: TaskContext): AppletResult {
  const options = words.slice(1).filter((word) => word.startsWith("-"));
  const [name, server] = words.slice(1).filter((word) => !word.startsWith("-"));
  const type = parseTypeOption(options);
  if (name === undefined) return { code: 1, stdout: "", stderr: NSLOOKUP_USAGE };
  if (typeof type === "object") return { code: 1, stdout: "", stderr: type.problem };
  const conf = resolvConfOf(context);
  const serverIp = serverAt(server, context);
  if (serverIp === undefined) return fail(`nslookup: bad address '${server}'`);
  const { query } = context.inside ?? {};
  if (query === undefined) return notSimulated("nslookup", "names from here");
  const send = (question: Query): DnsQueryResult =>
    query(serverIp, { ...question, name: question.name.replace(/\.$/, "") });
  return printReplies([server ?? serverIp, serverIp], queriesOf(name, type, conf.search), send);
}

const NSLOOKUP_USAGE = "Usage: nslookup [-type=QUERY_TYPE] [-debug] HOST [DNS_SERVER]\n";

export function parseTypeOption(options: readonly string[]): RecordType | undefined | { readonly problem: string } {
  let found: RecordType | undefined;
  for (const option of options) {
    const [key, value = ""] = option.slice(1).split("=");
    const type = TYPES.find((candidate) => candidate === value.toUpperCase());
    if (!["type", "querytype", "q"].includes(key)) return { problem: `nslookup: not simulated: ${option}\n` };
    if (type === undefined) return { problem: `nslookup: not simulated: the type ${value}\n` };
    found = type;
  }
  return found;
}

function queriesOf(name: string, type: RecordType | undefined, search: readonly string[]): readonly Query[] {
  if (type === undefined && parseIpv4(name) !== undefined) return [{ name: reverseName(name), type: "PTR" }];
  const types: readonly RecordType[] = type === undefined ? ["A", "AAAA"] : [type];
  return types.flatMap((recordType) => {
    const names =
      recordType === "PTR" || search.length === 0 || name.includes(".")
        ? [name]
        : search.map((domain) => `${name}.${domain}`);
    return names.map((full) => ({ name: full, type: recordType }));
  });
}

/** `1.0.96.10.in-addr.arpa` */
const NO_SERVERS = ";; connection timed out; no servers could be reached\n\n";

function printReplies(
  [serverName, server]: readonly [string, string],
  queries: readonly Query[],
  query: (question: Query) => DnsQueryResult,
): AppletResult {
  let stdout = "";
  let stderr = "";
  let code = 0;
  for (const question of queries) {
    const reply = query(question);
    if (reply.code === "refused") {
      stderr = `nslookup: write to '${server}': Connection refused\n`;
      return { code: 1, stdout: `${stdout}${NO_SERVERS}`, stderr };
    }
    if (!("records" in reply)) return { code: 1, stdout: `${stdout}${NO_SERVERS}`, stderr };
    if (stdout === "") stdout = `Server:\t\t${serverName}\nAddress:\t${server}:53\n\n`;
    const gap = outsideGapOf(reply, question.name);
    if (gap !== undefined) stderr = `nslookup: not simulated: ${gap}\n`;
    if (reply.code !== "NOERROR") {
      stdout += `** server can't find ${question.name}: ${reply.code}\n\n`;
      code = 1;
    } else
      stdout += `${reply.isAuthoritative ? "" : "Non-authoritative answer:\n"}${reply.records.map(formatNslookupRecord).join("")}\n`;
  }
  return { code, stdout, stderr };
}

function formatNslookupRecord({ name, type, value }: NameRecord): string {
  switch (type) {
    case "A":
    case "AAAA":
      return `Name:\t${name}\nAddress: ${value}\n`;
    case "CNAME":
      return `${name}\tcanonical name = ${value}\n`;
    case "PTR":
      return `${name}\tname = ${value}\n`;
    case "SRV":
      return `${name}\tservice = ${value}\n`;
  }
}

interface DigOptions {
  readonly name: string;
  readonly type: RecordType;
  readonly server: string | undefined;
  readonly isShort: boolean;
  readonly isSearched: boolean;
  /** The parts of the output that `+NAME` and `+noNAME` have left on. */
  readonly shown: readonly string[];
  /** The largest answer that is taken by UDP; undefined with `+noedns`, where it is 512. */
  readonly bufferBytes: number | undefined;
  readonly isTcp: boolean;
  readonly tries: number;
  readonly problem: string | undefined;
}

/**
 * `dig [@SERVER] NAME [TYPE] [+short] [+search] [+tcp] [+noedns] [+bufsize=N] [-x IP]`. The search list applies only
 * with `+search`.
 */
export function dig({ words }: AppletCall, context: TaskContext): AppletResult {
  const call = parseDigArgs(words);
  if (call.problem !== undefined) return notSimulated("dig", call.problem);
  const conf = resolvConfOf(context);
  const server = serverAt(call.server, context);
  if (server === undefined) return fail(`dig: couldn't get address for '${call.server}': not found`);
  const { query } = context.inside ?? {};
  if (query === undefined) return notSimulated("dig", "names from here");
  const names = candidatesOf(call.name, call.isSearched ? conf : { search: [], ndots: 0 });
  let printed: AppletResult = { code: 9, stdout: "", stderr: "" };
  for (const name of names) {
    const reply = query(server, { name, type: call.type, isTcp: call.isTcp });
    printed = formatDigResponse({ ...call, name }, { server, reply, context });
    if (reply.code !== "NXDOMAIN") break;
  }
  return printed;
}

function parseDigArgs(words: readonly string[]): DigOptions {
  const defaults = { name: "", type: "A", server: undefined, isShort: false, isSearched: false, isTcp: false } as const;
  let call: DigOptions = { ...defaults, bufferBytes: EDNS_BYTES, tries: 3, shown: OUTPUT_PARTS, problem: undefined };
  for (let at = 1; at < words.length; at++) {
    const word = words[at] ?? "";
    if (word === "-x") call = { ...call, name: reverseName(words[++at] ?? ""), type: "PTR" };
    else if (word !== "-t") call = withWord(call, word, words[at - 1] === "-t");
  }
  return call.name === "" ? { ...call, problem: call.problem ?? "dig without a name" } : call;
}

/** Types that dig knows and the simulation does not. */
const OTHER_TYPES = /^(?:ANY|AXFR|CAA|CH|DNSKEY|DS|HTTPS|MX|NAPTR|NS|SOA|TXT)$/i;

/** Applies one argument. dig recognizes a type or class in any position. */
function withWord(call: DigOptions, word: string, isType: boolean): DigOptions {
  if (word.startsWith("@")) return { ...call, server: word.slice(1) };
  if (word === "+short") return { ...call, isShort: true };
  if (word === "+search") return { ...call, isSearched: true };
  if (word === "+tcp") return { ...call, isTcp: true };
  if (word === "+noedns") return { ...call, bufferBytes: undefined };
  if (/^\+bufsize=\d+$/.test(word)) return { ...call, bufferBytes: Number(word.slice("+bufsize=".length)) };
  return withOutputPart(call, word) ?? withOperand(call, word, isType);
}

const OUTPUT_PARTS = ["cmd", "comments", "question", "answer", "authority", "additional", "stats"];

function withOutputPart(call: DigOptions, word: string): DigOptions | undefined {
  const [, negation, name = ""] = /^\+(no)?(\w+)$/.exec(word) ?? [];
  const named = OUTPUT_PARTS.filter((part) => name === part || name === "all");
  if (named.length === 0) return undefined;
  const others = call.shown.filter((part) => !named.includes(part));
  return { ...call, shown: negation === undefined ? [...others, ...named] : others };
}

function withOperand(call: DigOptions, word: string, isType: boolean): DigOptions {
  const [, kind, count] = /^\+(tries|retry)=(\d\d?)$/.exec(word) ?? [];
  if (kind !== undefined) return { ...call, tries: Math.max(1, Number(count) + Number(kind === "retry")) };
  // How long dig waits is not simulated.
  if (/^(?:\+time(?:out)?=\d+|IN|-4)$/i.test(word)) return call;
  if (word.startsWith("+") || word.startsWith("-")) return { ...call, problem: word };
  const type = TYPES.find((candidate) => candidate === word.toUpperCase());
  if (type !== undefined) return { ...call, type };
  if (isType || OTHER_TYPES.test(word)) return { ...call, problem: `the type ${word}` };
  if (call.name !== "") return { ...call, problem: "several names" };
  return { ...call, name: word };
}

interface DigResponse {
  readonly server: string;
  readonly reply: DnsQueryResult;
  readonly context: TaskContext;
}

/** Source: BIND 9.18, bin/dig: exit code 9 where no server answered. */
function formatDigResponse(call: DigOptions, { server, reply, context }: DigResponse): AppletResult {
  if (!("records" in reply)) {
    const what = reply.code === "refused" ? "connection refused" : "timed out";
    const errors = `;; communications error to ${server}#53: ${what}\n`.repeat(call.tries);
    const head = call.isShort ? "" : `\n; <<>> DiG 9.18.33 <<>> ${call.name}\n;; global options: +cmd\n`;
    return { code: 9, stdout: `${errors}${head};; no servers could be reached\n`, stderr: "" };
  }
  const gap = outsideGapOf(reply, call.name);
  const stderr = gap === undefined ? "" : `dig: not simulated: ${gap}\n`;
  recordGapsIn(context, stderr);
  const isTruncated = !call.isTcp && sizeOf(call, reply, true) > Math.max(PLAIN_BYTES, call.bufferBytes ?? 0);
  const retried = isTruncated ? ";; Truncated, retrying in TCP mode.\n" : "";
  const finalCall = { ...call, isTcp: call.isTcp || isTruncated };
  const text = call.isShort
    ? reply.records.map(formatShortRecord).join("")
    : formatFullResponse(finalCall, { server, reply, context });
  return { code: 0, stdout: retried + text, stderr };
}

/** Source: BIND 9.18 bin/dig, DEFAULT_EDNS_BUFSIZE; RFC 1035 4.2.1 for clients without EDNS. */
const EDNS_BYTES = 1232;
const PLAIN_BYTES = 512;

/** Names end with the dot of the root. */
function formatRecordData({ type, value }: NameRecord): string {
  return type === "A" || type === "AAAA" ? value : `${value}.`;
}

function formatShortRecord(record: NameRecord): string {
  return `${formatRecordData(record)}\n`;
}

function formatRecords(records: readonly NameRecord[]): string {
  return records
    .map(
      (record) =>
        `${inColumns([`${record.name}.`, String(record.ttlSeconds), "IN", record.type, formatRecordData(record)], COLUMNS)}\n`,
    )
    .join("");
}

function formatFullResponse(
  call: DigOptions,
  { server, reply, context }: { readonly server: string; readonly reply: NameAnswer; readonly context: TaskContext },
): string {
  const id = (stream(context.now, call.name).key >>> 0) % 65_536;
  const flags = reply.isAuthoritative ? "qr aa rd" : "qr rd ra";
  const millis = context.epochMillis + context.now;
  const [day = "", month = "", date = ""] = printDay(millis).split(/ +/);
  const year = yearOf(millis);
  const authority = reply.records.length === 0 && reply.isAuthoritative ? 1 : 0;
  const part = (name: string, text: string): string => (call.shown.includes(name) ? text : "");
  const section = (name: string, rows: string): string =>
    rows === ""
      ? ""
      : part(name, part("comments", `;; ${name.toUpperCase()} SECTION:\n`) + rows + part("comments", "\n"));
  const header = [
    `;; Got answer:\n;; ->>HEADER<<- opcode: QUERY, status: ${reply.code}, id: ${id}\n`,
    `;; flags: ${flags}; QUERY: 1, ANSWER: ${reply.records.length}, AUTHORITY: ${authority}, ADDITIONAL: ${reply.additional.length + (call.bufferBytes === undefined ? 0 : 1)}\n`,
    ...(reply.isAuthoritative ? [";; WARNING: recursion requested but not available\n"] : []),
    call.bufferBytes === undefined
      ? "\n"
      : `\n;; OPT PSEUDOSECTION:\n; EDNS: version: 0, flags:; udp: ${call.bufferBytes}\n; COOKIE: ${cookieOf(id)} (echoed)\n`,
  ];
  const statistics = [
    `;; Query time: 0 msec\n;; SERVER: ${server}#53(${call.server ?? server}) (${call.isTcp ? "TCP" : "UDP"})\n;; WHEN: ${day} ${month} ${date} ${printTime(millis)} UTC ${year}\n`,
    `;; MSG SIZE  rcvd: ${receivedSize(call, reply)}\n\n`,
  ];
  return [
    part(
      "cmd",
      `\n; <<>> DiG 9.18.33 <<>> ${call.name}${call.type === "A" ? "" : ` ${call.type}`}\n;; global options: +cmd\n`,
    ),
    part("comments", header.join("")),
    section("question", `;${inColumns([`${call.name}.`, "IN", call.type], COLUMNS.slice(1))}\n`),
    section("answer", formatRecords(reply.records)),
    section("authority", authority === 0 ? "" : authorityOf(context)),
    section("additional", formatRecords(reply.additional)),
    part("stats", statistics.join("")),
  ].join("");
}

/** Source: coredns plugin/backend_lookup.go SOA; the serial is when something last changed, in seconds since 1970: here the boot. */
function authorityOf({ epochMillis }: TaskContext): string {
  const serial = Math.floor(epochMillis / 1000);
  return `cluster.local.\t\t30\tIN\tSOA\tns.dns.cluster.local. hostmaster.cluster.local. ${serial} 7200 1800 86400 30\n`;
}

/** From one column to another with tabs where they reach, and one blank at least. Source: BIND lib/dns/masterdump.c, indent. */
function indent(from: number, to: number): string {
  if (to <= from) return " ";
  return "\t".repeat(Math.floor(to / TAB) - Math.floor(from / TAB));
}

const TAB = 8;

/** The columns of TTL, class, type and data. Source: BIND lib/dns/masterdump.c, dns_master_style_debug. */
const COLUMNS = [24, 32, 40, 48] as const;

/** The fields of a record, each at its column. */
function inColumns(fields: readonly string[], columns: readonly number[]): string {
  let text = fields[0] ?? "";
  let column = text.length;
  fields.slice(1).forEach((field, index) => {
    const to = columns[index] ?? 0;
    text += indent(column, to) + field;
    column = Math.max(to, column + 1) + field.length;
  });
  return text;
}

function yearOf(millis: number): number {
  let days = Math.floor(millis / 86_400_000);
  let year = 1970;
  const length = (): number => ((year % 4 === 0 && year % 100 !== 0) || year % 400 === 0 ? 366 : 365);
  for (; days >= length(); year++) days -= length();
  return year;
}

/** Eight octets of the client's, which CoreDNS sends back as they are. */
function cookieOf(id: number): string {
  return (id * 65_537).toString(16).padStart(8, "0").repeat(2);
}

/**
 * The size of the response on the wire. Names are compressed only if it would not fit in UDP otherwise. Source:
 * miekg/dns msg_truncate.go.
 */
function receivedSize(call: DigOptions, reply: NameAnswer): number {
  const plain = sizeOf(call, reply, false);
  return call.isTcp || plain <= Math.max(PLAIN_BYTES, call.bufferBytes ?? 0) ? plain : sizeOf(call, reply, true);
}

/** RFC 1035: a header of 12 octets and the question; a name is one octet longer than its labels and dots, and one for its end. RFC 6891, 7873: 23 for EDNS and a cookie. */
function sizeOf({ name, bufferBytes }: DigOptions, reply: NameAnswer, isCompressed: boolean): number {
  const { records, additional, isAuthoritative } = reply;
  const recordBytes = [...records, ...additional].reduce(
    (sum, record) => sum + (isCompressed ? 2 : record.name.length + 2) + 10 + dataSize(record),
    0,
  );
  const authority = records.length === 0 && isAuthoritative ? AUTHORITY_BYTES : 0;
  return 12 + name.length + 2 + 4 + recordBytes + authority + (bufferBytes === undefined ? 0 : 23);
}

/** The SOA record of `authorityOf`, its three names written out. */
const AUTHORITY_BYTES = 15 + 10 + 22 + 26 + 20;

function dataSize({ type, value }: NameRecord): number {
  if (type === "A") return 4;
  return type === "SRV" ? 6 + value.slice(value.lastIndexOf(" ") + 1).length + 2 : value.length + 2;
}
