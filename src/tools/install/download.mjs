// Downloads a file before any package is installed. The `fetch` of an old Node.js takes no proxy and no certificate authority, so curl is used for those.
import { execFile } from "node:child_process";
import { existsSync, mkdtempSync, readFileSync, writeFileSync } from "node:fs";
import net from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { setTimeout } from "node:timers/promises";
import { promisify } from "node:util";
import { removePath } from "../../disk/files.mjs";

/** The default of 250 ms for each of a host's addresses is too short for a distant server. */
const CONNECT_MILLIS = 2000;

/** Two retries, as in npm. curl's own retry would repeat bytes in its output. */
const RETRY_PAUSES_MILLIS = [1000, 4000];

/** Like `fetch`, curl gives up on a server that stays silent. */
const CURL_LIMITS = ["--connect-timeout", "30", "--speed-limit", "1", "--speed-time", "300"];

/** curl's exit codes for a failed lookup, connection or transfer, and for a certificate that it cannot verify. */
const CURL_NETWORK_ERRORS = [5, 6, 7, 16, 18, 28, 35, 52, 55, 56, 92];
const CURL_UNTRUSTED = 60;

/** @typedef {{ kind: "transient" | "untrusted" | "permanent", cause: string }} Failure */

/**
 * @param {URL} url
 * @returns {Promise<Buffer>}
 */
export async function download(url) {
  let result = await attempt(url);
  for (const pause of RETRY_PAUSES_MILLIS) {
    if (Buffer.isBuffer(result) || result.kind !== "transient") break;
    await setTimeout(pause);
    result = await attempt(url);
  }
  if (Buffer.isBuffer(result)) return result;
  const advice = result.kind === "untrusted" ? " (npm's cafile can name your company's certificate authority)" : "";
  throw new Error(`${withoutPassword(url)}: ${result.cause}${advice}`);
}

/**
 * @param {URL} url
 * @returns {string}
 */
export function withoutPassword({ origin, pathname }) {
  return origin + pathname;
}

/**
 * The usual certificate authorities come first, because npm's may be meant only for a private registry.
 * @param {URL} url
 * @returns {Promise<Uint8Array | Failure>}
 */
async function attempt(url) {
  const result = await (proxyFor(url) === undefined ? downloadWithFetch(url) : downloadWithCurl(url, []));
  if (Buffer.isBuffer(result) || result.kind !== "untrusted") return result;
  const certificates = readOwnAuthorities();
  if (certificates === "") return result;
  const directory = mkdtempSync(join(tmpdir(), "workbook-ca-"));
  try {
    const file = join(directory, "ca.pem");
    writeFileSync(file, certificates);
    return await downloadWithCurl(url, ["--cacert", file, "--proxy-cacert", file]);
  } finally {
    removePath(directory);
  }
}

/**
 * npm passes its own settings to the scripts that it runs.
 * @param {URL} url
 * @returns {string | undefined}
 */
function proxyFor({ protocol }) {
  const names = ["npm_config_https_proxy", "npm_config_proxy", protocol.replace(":", "_proxy"), "all_proxy"];
  return names.flatMap((name) => [process.env[name], process.env[name.toUpperCase()]]).find(Boolean);
}

/** @returns {string} the certificates that npm is set to trust. Like npm, this ignores a missing file. */
function readOwnAuthorities() {
  const { npm_config_ca, npm_config_cafile = "", NPM_CONFIG_CAFILE = "", NODE_EXTRA_CA_CERTS = "" } = process.env;
  const files = [npm_config_cafile, NPM_CONFIG_CAFILE, NODE_EXTRA_CA_CERTS].filter((file) => existsSync(file));
  return [npm_config_ca, ...files.map((file) => readFileSync(file, "utf8"))].filter(Boolean).join("\n");
}

/**
 * @param {URL} url
 * @returns {Promise<Uint8Array | Failure>}
 */
async function downloadWithFetch(url) {
  net.setDefaultAutoSelectFamilyAttemptTimeout?.(CONNECT_MILLIS);
  const login = Buffer.from(decodeURIComponent(`${url.username}:${url.password}`)).toString("base64");
  const headers = url.username === "" ? {} : { authorization: `Basic ${login}` };
  try {
    const response = await fetch(withoutPassword(url), { headers });
    const body = Buffer.from(await response.arrayBuffer());
    return response.ok ? body : failureOfStatus(response.status);
  } catch (error) {
    const { message, cause } = /** @type {Error & { cause?: NodeJS.ErrnoException }} */ (error);
    const kind = /CERT|LEAF_SIGNATURE/.test(cause?.code ?? "") ? "untrusted" : "transient";
    return { kind, cause: cause?.message || cause?.code || message };
  }
}

/**
 * @param {URL} url
 * @param {readonly string[]} options
 * @returns {Promise<Uint8Array | Failure>}
 */
function downloadWithCurl(url, options) {
  const proxy = proxyFor(url);
  const { npm_config_noproxy, no_proxy, NO_PROXY } = process.env;
  const exceptions = npm_config_noproxy || no_proxy || NO_PROXY;
  const env = { ...process.env, http_proxy: proxy, https_proxy: proxy, no_proxy: exceptions };
  const args = ["--fail", "--location", "--silent", "--show-error", ...CURL_LIMITS, ...options, url.href];
  return promisify(execFile)("curl", args, { env, encoding: "buffer", maxBuffer: Infinity }).then(
    ({ stdout }) => stdout,
    ({ code, stderr }) => {
      const need = proxy === undefined ? "with your own certificate authority" : "through a proxy";
      if (code === "ENOENT") return { kind: "permanent", cause: `a download ${need} needs curl` };
      const [cause] = String(stderr).split(/\r?\n/);
      // The status of the server, or of a proxy that refuses the tunnel.
      const [, status] = /(?:returned error:|response|HTTP code) (\d{3})\b/.exec(cause) ?? [];
      if (status !== undefined) return failureOfStatus(Number(status));
      if (code === CURL_UNTRUSTED) return { kind: "untrusted", cause };
      return { kind: CURL_NETWORK_ERRORS.includes(code) ? "transient" : "permanent", cause };
    },
  );
}

/**
 * @param {number} status
 * @returns {Failure}
 */
function failureOfStatus(status) {
  return {
    kind: status === 408 || status === 429 || status >= 500 ? "transient" : "permanent",
    cause: `status ${status}`,
  };
}
