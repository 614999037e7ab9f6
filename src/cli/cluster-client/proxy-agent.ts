import type { Agent } from "node:http";
import type { Terminal } from "../terminal.ts";
import { hostIn, isLoopback } from "./target.ts";

/** The proxy for a server: `proxy-url`, or else what the environment says; "" for none. Source: golang.org/x/net/http/httpproxy. */
export function proxyFor(server: URL, proxyUrl: string, environment: Terminal["environment"]): string {
  if (proxyUrl !== "") return proxyUrl;
  const variable = (name: string): string =>
    [environment[name], environment[name.toLowerCase()]].find((value) => value !== undefined && value !== "") ?? "";
  const proxy = variable(server.protocol === "https:" ? "HTTPS_PROXY" : "HTTP_PROXY");
  if (proxy === "" || isLoopback(server)) return "";
  const exceptions = variable("NO_PROXY").toLowerCase().split(",");
  if (exceptions.some((entry) => excludes(entry.trim(), server))) return "";
  return proxy.includes("://") ? proxy : `http://${proxy}`;
}

/** An entry of NO_PROXY is `*`, a CIDR block, or an address or domain with an optional port. */
function excludes(entry: string, server: URL): boolean {
  const host = hostIn(server);
  if (entry === "*" || entry === host) return true;
  if (entry.includes("/")) return isInBlock(host, entry);
  const [, name = "", port] = /^\[?(.*?)\]?(?::(\d+))?$/.exec(entry) ?? [];
  const ownPort = server.port || (server.protocol === "https:" ? "443" : "80");
  if (name === "" || (port !== undefined && port !== ownPort)) return false;
  const domain = name.replace(/^\*\./, ".");
  return domain.startsWith(".") ? host.endsWith(domain) : host === domain || host.endsWith(`.${domain}`);
}

function isInBlock(host: string, block: string): boolean {
  const { BlockList, isIP } = process.getBuiltinModule("node:net");
  const [address, bits = ""] = block.split("/");
  const version = isIP(address);
  if (version === 0 || version !== isIP(host) || !/^\d+$/.test(bits) || Number(bits) > (version === 4 ? 32 : 128))
    return false;
  const family = version === 4 ? "ipv4" : "ipv6";
  const blocks = new BlockList();
  blocks.addSubnet(address, Number(bits), family);
  return blocks.check(host, family);
}

/** The libraries are loaded only when there is a proxy, so that kubectl starts quickly. */
export async function agentFor(server: URL, proxy: string): Promise<Agent> {
  const scheme = URL.canParse(proxy) ? new URL(proxy).protocol : "";
  if (scheme === "socks5:" || scheme === "socks5h:") {
    // As in Go, the proxy resolves the server's name.
    return new (await import("socks-proxy-agent")).SocksProxyAgent(proxy.replace(/^socks5:/i, "socks5h:"));
  }
  if (scheme !== "http:" && scheme !== "https:")
    throw new Error("invalid proxy URL: the scheme must be http, https, or socks5");
  return server.protocol === "https:"
    ? new (await import("https-proxy-agent")).HttpsProxyAgent(proxy)
    : new (await import("http-proxy-agent")).HttpProxyAgent(proxy);
}
