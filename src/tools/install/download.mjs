// Downloads a file before any package is installed. The `fetch` of an old Node.js ignores proxies, so curl is used if one is set.
import { execFile } from "node:child_process";
import net from "node:net";
import { promisify } from "node:util";

/** The default of 250 ms for each of a host's addresses is too short for a distant server. */
const CONNECT_MILLIS = 2000;

/** Like `fetch`, curl gives up on a server that stays silent. */
const CURL_LIMITS = ["--connect-timeout", "30", "--speed-limit", "1", "--speed-time", "300"];

/**
 * @param {URL} url
 * @returns {Promise<Buffer>}
 */
export async function download(url) {
  const proxy = proxyFor(url);
  try {
    return await (proxy === undefined ? downloadDirectly(url) : downloadThrough(proxy, url));
  } catch (error) {
    const { message, cause } = /** @type {Error & { cause?: NodeJS.ErrnoException }} */ (error);
    throw new Error(`${withoutPassword(url)}: ${cause?.message || cause?.code || message}`, { cause: error });
  }
}

/**
 * @param {URL} url
 * @returns {string}
 */
export function withoutPassword({ origin, pathname }) {
  return origin + pathname;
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

/**
 * @param {URL} url
 * @returns {Promise<Buffer>}
 */
async function downloadDirectly(url) {
  net.setDefaultAutoSelectFamilyAttemptTimeout?.(CONNECT_MILLIS);
  const login = Buffer.from(decodeURIComponent(`${url.username}:${url.password}`)).toString("base64");
  const headers = url.username === "" ? {} : { authorization: `Basic ${login}` };
  const response = await fetch(withoutPassword(url), { headers });
  const body = Buffer.from(await response.arrayBuffer());
  if (!response.ok) throw new Error(`status ${response.status}`);
  return body;
}

/**
 * @param {string} proxy
 * @param {URL} url
 * @returns {Promise<Buffer>}
 */
function downloadThrough(proxy, url) {
  const { npm_config_noproxy, no_proxy, NO_PROXY } = process.env;
  const exceptions = npm_config_noproxy || no_proxy || NO_PROXY;
  const env = { ...process.env, http_proxy: proxy, https_proxy: proxy, no_proxy: exceptions };
  const args = ["--fail", "--location", "--silent", "--show-error", ...CURL_LIMITS, url.href];
  return promisify(execFile)("curl", args, { env, encoding: "buffer", maxBuffer: Infinity }).then(
    ({ stdout }) => stdout,
    ({ code, stderr }) => {
      throw new Error(code === "ENOENT" ? "a download through a proxy needs curl" : String(stderr));
    },
  );
}
