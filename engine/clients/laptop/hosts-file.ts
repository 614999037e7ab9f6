// Name resolution through /etc/hosts. A client that runs on a node reads that node's file.
import { addressInHosts, HOSTS_PATH } from "../../foundations/formats/hosts.ts";
import type { Command, CommandAsk } from "../library/command.ts";
import type { Steps } from "./io.ts";
import type { Tool } from "./tool.ts";

/** Undefined unless the hosts file has the name. */
export function* listedAddress(name: string): Steps<string | undefined> {
  if (name === "localhost" || !/[a-z]/i.test(name)) return undefined;
  const file = yield { kind: "read", path: HOSTS_PATH };
  return file.kind === "file" ? addressInHosts(file.text, name) : undefined;
}

/** Lets a client of the API server or of etcd reach its server by a name in the hosts file. */
export function withHostsFile(tool: Tool): Tool {
  return function* run(invocation, tools): Command {
    const addresses = new Map<string, string | undefined>();
    const script = tool(invocation, tools);
    let step = script.next();
    while (step.done !== true) {
      const [, name] = /^https?:\/\/([\w.-]+):\d/.exec(urlOf(step.value)) ?? [];
      if (name !== undefined && !addresses.has(name)) addresses.set(name, yield* listedAddress(name));
      const ip = addresses.get(name ?? "");
      step = script.next(
        yield name === undefined || ip === undefined ? step.value : redirected(step.value, { name, ip }),
      );
    }
    return step.value;
  };
}

function urlOf(request: CommandAsk): string {
  if (request.kind === "call") return request.url;
  return "to" in request ? (request.to ?? "") : "";
}

/** The API server's certificate must still have the name. */
function redirected(request: CommandAsk, { name, ip }: Readonly<Record<"name" | "ip", string>>): CommandAsk {
  const url = urlOf(request).replace(`//${name}`, `//${ip}`);
  if (request.kind === "call") return { ...request, url };
  if (request.kind !== "request" && request.kind !== "open" && request.kind !== "proxy") return request;
  return { ...(url.startsWith("https:") && { serverName: name }), ...request, to: url };
}
