// The hosts file. Follows hosts(5), for IPv4 only.

export const HOSTS_PATH = "/etc/hosts";

export const LOOPBACK_HOSTS = "127.0.0.1\tlocalhost\n::1\tlocalhost ip6-localhost ip6-loopback\n";

/** The address in the first line that has the name. */
export function addressInHosts(text: string, name: string): string | undefined {
  return text
    .split("\n")
    .map((line) => line.replace(/#.*/, "").trim().toLowerCase().split(/\s+/))
    .find(([address = "", ...names]) => /^\d+(?:\.\d+){3}$/.test(address) && names.includes(name.toLowerCase()))?.[0];
}
