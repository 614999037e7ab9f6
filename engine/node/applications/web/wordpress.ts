// A WordPress site before its installation: it redirects to the installer if it can log in to its database.
import { connect } from "../databases/connection.ts";
import { variableOf } from "../databases/store.ts";
import { fileAt } from "../../os/files/file-system.ts";
import type { TaskContext } from "../../os/processes/task.ts";
import { pathOf, unsupported, type WebRequest, type WebResponse } from "./request.ts";

const INSTALLER = "/wp-admin/install.php";

function page(title: string, body: string): string {
  return `<!DOCTYPE html>\n<html>\n<head><title>${title}</title></head>\n<body>${body}</body>\n</html>\n`;
}

export function wordpress(request: WebRequest, context: TaskContext): WebResponse {
  const path = pathOf(request);
  const file = path.endsWith(".php") ? undefined : fileAt(context.disk, `/var/www/html${path}`);
  if (file?.isDirectory === false) return { status: 200, body: file.text };
  if (!hasDatabase(request.version, context))
    return { status: 500, body: page("Database Error", "<h1>Error establishing a database connection</h1>") };
  if (path !== INSTALLER) return { status: 302, body: "", location: `http://${request.host ?? ""}${INSTALLER}` };
  if (request.method === "POST") return unsupported("installing WordPress");
  const notice = "workbook: not simulated: the installer. WordPress has logged in to its database.";
  return { status: 200, body: page("WordPress &rsaquo; Installation", notice) };
}

/** Before 5.7, the image logged in as root by default and created its database. Source: docker-library/wordpress. */
function hasDatabase(version: string, context: TaskContext): boolean {
  const setting = (name: string): string | undefined =>
    fileAt(context.disk, variableOf(context, `WORDPRESS_DB_${name}_FILE`) ?? "")?.text.trimEnd() ??
    variableOf(context, `WORDPRESS_DB_${name}`);
  const isOld = /^(?:4|5\.[0-6])\b/.test(version);
  const [host, port = "3306"] = (setting("HOST") ?? "mysql").split(":");
  // PHP takes `localhost` to mean a Unix socket, which the WordPress container lacks.
  if (host === "localhost" && port === "3306") return false;
  const connection = connect(host, Number(port), context);
  if (typeof connection === "string" || connection.server !== "mysqld") return false;
  const { store } = connection;
  const user = setting("USER") ?? (isOld ? "root" : "example username");
  const database = setting("NAME") ?? "wordpress";
  const mayUse = (store.get(`grant ${user}`) ?? database) === database && (isOld || store.has(`database ${database}`));
  return mayUse && store.get(`user ${user}`) === (setting("PASSWORD") ?? "example password");
}
