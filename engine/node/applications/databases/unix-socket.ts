// A Unix socket is a file, so another container of the Pod reaches it only through a volume that both mount.
// Not modeled: the file itself, a path from a configuration file, and sockets that Pods share through their node.
import { absolutePath } from "../../../foundations/formats/path.ts";
import { serversOf } from "../../os/connections/servers-in.ts";
import { resolveMount } from "../../os/files/file-system.ts";
import { type Container, containersIn, type RuntimeState, sandboxOf } from "../../state.ts";

/** Where the images put their sockets. PostgreSQL's clients name only the directory. */
export const SOCKET_PATHS = { mysqld: "/var/run/mysqld/mysqld.sock", postgres: "/var/run/postgresql" } as const;

const SOCKET_OPTION = /(?:--socket[= ]|unix_socket_directories=| -k )(\/\S+)/;

/** The TCP ports of the servers whose socket the client sees at `path`. */
export function socketPorts(
  state: RuntimeState,
  client: Container,
  { server, path }: { readonly server: keyof typeof SOCKET_PATHS; readonly path: string },
): readonly number[] {
  return containersIn(state, sandboxOf(state, client)).flatMap((container) => {
    const { command, args } = container.config;
    const paths = SOCKET_OPTION.exec(["", ...command, ...args].join(" "))?.[1] ?? SOCKET_PATHS[server];
    if (!paths.split(",").some((served) => fileIdentity(container, served) === fileIdentity(client, path))) return [];
    return serversOf(container)
      .filter(({ program }) => program.name.split(" ")[0] === server)
      .flatMap(({ program }) => program.ports.map(({ port }) => port));
  });
}

function fileIdentity({ config, view }: Container, path: string): string {
  const mounts = config.mounts.map((mount) => ({ ...mount, path: followRunLink(mount.path) }));
  const location = resolveMount({ root: null, volumes: null, mounts }, followRunLink(path));
  return `${location.mount?.volume ?? view.id} ${location.path}`;
}

/** In these images, /var/run is a link to /run. */
function followRunLink(path: string): string {
  return absolutePath("/", path).replace(/^\/var(?=\/run(?:\/|$))/, "");
}
