// `openssl s_client` of OpenSSL 3.0. Source: test/parity/data/access/tls.txt. It ends after the handshake, as if its input
// were empty. Left out: byte counts, and the secrets and tickets of the session.
import { dateText } from "../../formats/date-text.ts";
import { type Line, parseLine } from "../../formats/grammar.ts";
import {
  type TlsCertificate,
  type TlsHandshake,
  type TlsSession,
  type TlsVersion,
  VERIFY_RESULTS,
} from "../../formats/tls.ts";
import { notSimulated, type ToolResult } from "../tool.ts";
import { type FetchResponse, readTextFile, targetOf, type WebCall, type WebSteps } from "./request.ts";

const COMMAND = "openssl s_client";
const VERSIONS: Readonly<Record<string, TlsVersion>> = { "-tls1_1": "1.1", "-tls1_2": "1.2", "-tls1_3": "1.3" };
const GRAMMAR = `-connect= -servername= -CAfile= -showcerts -brief ${Object.keys(VERSIONS).join(" ")}`;

/** OpenSSL begins an error with the ID of its thread. */
const ERROR = "40F7C3A1D27F0000:error";

export function* sClient({ words }: WebCall): WebSteps<ToolResult> {
  const line = parseLine(
    GRAMMAR,
    words.slice(2).map((word) => word.replace(/^--/, "-")),
    { syntax: "words" },
  );
  const address = line.value("-connect") ?? line.operands.join(" ");
  if (line.refusal !== undefined) return notSimulated(COMMAND, line.refusal.word);
  if (!/^[\w.-]+:\d+$/.test(address)) return notSimulated(COMMAND, "an address that is not HOST:PORT");
  const [version, other] = Object.entries(VERSIONS).flatMap(([flag, value]) => (line.has(flag) ? [value] : []));
  if (other !== undefined) return notSimulated(COMMAND, "several protocol versions");
  const caFile = line.value("-CAfile");
  const trusts = caFile === undefined ? "" : yield* readTextFile(caFile);
  if (trusts === undefined) return notSimulated(COMMAND, `the error for the missing file ${caFile ?? ""}`);
  const target = targetOf(`https://${address}`);
  const name = line.value("-servername") ?? target.host;
  const versions = version === undefined ? {} : { minVersion: version, maxVersion: version };
  const outcome = yield {
    kind: "fetch",
    target: { ...target, authority: name },
    options: { headers: {}, trusts, tls: { ...versions, isHandshakeOnly: true, ignoresVerification: true } },
  };
  if (outcome.kind === "not-simulated") return notSimulated(COMMAND, outcome.what);
  if (outcome.kind !== "got") return notSimulated(COMMAND, `the error for the unknown host ${target.host}`);
  const tls = "tls" in outcome.answer ? outcome.answer.tls : undefined;
  if (tls === undefined) return connectionFailure(outcome.answer);
  return tls.kind === "alert" ? alertOutput(tls, line) : sessionOutput(tls, line, /^[\d.]+$|^localhost$/.test(name));
}

const SYSTEM_ERRORS: Readonly<Record<string, readonly [errno: number, text: string]>> = {
  refused: [111, "Connection refused"],
  dropped: [110, "Connection timed out"],
  unreachable: [113, "No route to host"],
};

function connectionFailure({ kind }: FetchResponse): ToolResult {
  const [errno, reason] = SYSTEM_ERRORS[kind] ?? [];
  if (errno === undefined) return notSimulated(COMMAND, "the TLS handshake of this server");
  const stderr = textOf([
    `${ERROR}:800000${errno.toString(16).toUpperCase()}:system library:BIO_connect:${reason ?? ""}:../crypto/bio/bio_sock2.c:117:calling connect()`,
    `${ERROR}:10000067:BIO routines:BIO_connect:connect error:../crypto/bio/bio_sock2.c:119:`,
    `connect:errno=${errno}`,
  ]);
  return { code: 1, stdout: "", stderr };
}

const textOf = (lines: readonly string[]): string => lines.map((line) => `${line}\n`).join("");

const CONNECTED = "CONNECTED(00000003)";
const NO_CLIENT_AUTHORITIES = "No client certificate CA names sent";
const NO_EXTENSIONS: readonly string[] = ["Compression: NONE", "Expansion: NONE", "No ALPN negotiated"];

function alertOutput({ alert, version }: Extract<TlsHandshake, { readonly kind: "alert" }>, { has }: Line): ToolResult {
  const [code, protocol, number] = alert === "protocol version" ? ["0A00042E", "tlsv1", 70] : ["0A000410", "sslv3", 40];
  const stderr = `${ERROR}:${code}:SSL routines:ssl3_read_bytes:${protocol} alert ${alert}:../ssl/record/rec_layer_s3.c:1601:SSL alert number ${number}\n`;
  const sections = [
    [CONNECTED],
    ["no peer certificate available"],
    [NO_CLIENT_AUTHORITIES],
    ["Verification: OK"],
    [
      "New, (NONE), Cipher is (NONE)",
      "Secure Renegotiation IS NOT supported",
      ...NO_EXTENSIONS,
      ...sessionLines(version, "0000", "0 (ok)"),
    ],
  ];
  return { code: 1, stdout: has("-brief") ? "" : sectionsText(sections), stderr };
}

function sectionsText(sections: readonly (readonly string[])[]): string {
  return sections.map((lines) => textOf([...lines, "---"])).join("");
}

function sessionLines(version: TlsVersion, cipher: string, result: string): readonly string[] {
  return [
    "SSL-Session:",
    `    Protocol  : TLSv${version}`,
    `    Cipher    : ${cipher}`,
    `    Verify return code: ${result}`,
  ];
}

const NO_ISSUER = "unable to verify the first certificate";
const TEMPORARY_KEY = "Server Temp Key: X25519, 253 bits";

/** OpenSSL goes on after an error, so a certificate without its issuer ends with a second one. */
function resultOf({ verifyCode, chain }: TlsSession): readonly [code: number, text: string] {
  return verifyCode === 20 && chain.length === 1 ? [21, NO_ISSUER] : [verifyCode, VERIFY_RESULTS[verifyCode]];
}

function sessionOutput(tls: TlsSession, { has }: Line, hasNoName: boolean): ToolResult {
  const { version, cipher, chain } = tls;
  const [own] = chain;
  const [code, result] = resultOf(tls);
  const verification = code === 0 ? "Verification: OK" : `Verification error: ${result}`;
  const start = [...(hasNoName ? ["Can't use SSL_get_servername"] : []), ...verifyLines(tls, has("-brief"))];
  const algorithms =
    tls.clientAuthorities === undefined ? [] : [`Requested Signature Algorithms: ${algorithmsOf(version)}`];
  if (has("-brief")) {
    const summary = [
      "CONNECTION ESTABLISHED",
      `Protocol version: TLSv${version}`,
      `Ciphersuite: ${cipher}`,
      ...algorithms,
      `Peer certificate: ${own?.subject ?? ""}`,
      "Hash used: SHA256",
      "Signature type: RSA-PSS",
      verification,
      ...(version === "1.3" ? [] : ["Supported Elliptic Curve Point Formats: uncompressed"]),
    ];
    return { code: 0, stdout: "", stderr: textOf([...start, ...summary, TEMPORARY_KEY, "DONE"]) };
  }
  const sections = [
    [CONNECTED],
    [
      "Certificate chain",
      ...chain.flatMap((certificate, depth) => [
        ...chainLines(certificate, depth),
        ...(has("-showcerts") ? [certificate.pem] : []),
      ]),
    ],
    [
      "Server certificate",
      ...(has("-showcerts") ? [] : [own?.pem ?? ""]),
      `subject=${own?.subject ?? ""}`,
      `issuer=${own?.issuer ?? ""}`,
    ],
    [
      ...authorityLines(tls),
      ...algorithms,
      ...algorithms.map((text) => `Shared ${text.replace(/:RSA\+SHA1.*/, "")}`),
      "Peer signing digest: SHA256",
      "Peer signature type: RSA-PSS",
      TEMPORARY_KEY,
    ],
    [verification],
    connectionLines(tls, `${code} (${result})`),
  ];
  return { code: 0, stdout: sectionsText(sections), stderr: textOf([...start, "DONE"]) };
}

function connectionLines({ version, cipher, chain }: TlsSession, result: string): readonly string[] {
  const isLatest = version === "1.3";
  return [
    `New, TLSv${version}, Cipher is ${cipher}`,
    `Server public key is ${chain[0]?.keyBits ?? 0} bit`,
    `Secure Renegotiation IS ${isLatest ? "NOT " : ""}supported`,
    ...NO_EXTENSIONS,
    ...(isLatest
      ? ["Early data was not sent", `Verify return code: ${result}`]
      : sessionLines(version, cipher, result)),
  ];
}

function algorithmsOf(version: TlsVersion): string {
  const common = "RSA-PSS+SHA256:ECDSA+SHA256:ed25519:RSA-PSS+SHA384:RSA-PSS+SHA512";
  return version === "1.3"
    ? `${common}:ECDSA+SHA384:ECDSA+SHA512`
    : `${common}:RSA+SHA256:RSA+SHA384:RSA+SHA512:ECDSA+SHA384:ECDSA+SHA512:RSA+SHA1:ECDSA+SHA1`;
}

function authorityLines({ clientAuthorities, version }: TlsSession): readonly string[] {
  if (clientAuthorities === undefined) return [NO_CLIENT_AUTHORITIES];
  return [
    "Acceptable client certificate CA names",
    ...clientAuthorities.map((name) => `CN = ${name}`),
    ...(version === "1.3" ? [] : ["Client Certificate Types: RSA sign, ECDSA sign"]),
  ];
}

function chainLines({ subject, issuer, keyBits, from, until }: TlsCertificate, depth: number): readonly string[] {
  const date = (millis: number): string => dateText("%b %e %T %Y GMT", millis);
  return [
    ` ${depth} s:${subject}`,
    `   i:${issuer}`,
    `   a:PKEY: rsaEncryption, ${keyBits} (bit); sigalg: RSA-SHA256`,
    `   v:NotBefore: ${date(from)}; NotAfter: ${date(until)}`,
  ];
}

/** The verification callback reports each error, and then each certificate from the root down. -brief shows only errors. */
function verifyLines(tls: TlsSession, isBrief: boolean): readonly string[] {
  const { verifyCode, chain } = tls;
  const { subject = "", issuer = "" } = chain[0] ?? {};
  const own = `depth=0 ${subject}`;
  const root = verifyCode === 20 || subject === issuer ? [] : [`depth=1 ${issuer}`];
  const errors = [
    ...(verifyCode === 0
      ? []
      : [
          `${verifyCode === 19 ? (root[0] ?? own) : own}\nverify error:num=${verifyCode}:${VERIFY_RESULTS[verifyCode]}`,
        ]),
    ...(resultOf(tls)[0] === 21 ? [`${own}\nverify error:num=21:${NO_ISSUER}`] : []),
  ];
  return isBrief ? errors : [...errors, ...root, own].map((text) => `${text}\nverify return:1`);
}
