import type { IncomingMessage, ServerResponse } from "node:http";

/** Gets each request first, with its decoded path below the base URL. Resolves to whether it has responded. */
export type Interceptor = (path: string, request: IncomingMessage, response: ServerResponse) => Promise<boolean>;

export interface StaticSiteOptions {
  /** The built site. It need not exist yet: files are looked up for each request. */
  readonly directory: string;
  /** The path for which the site was built, such as `/` or `/kube-workbook/`. */
  readonly baseUrl: string;
  /** 0 selects a free port. */
  readonly port: number;
  /** An IP address to listen on instead of the loopback addresses. `0.0.0.0` and `::` stand for all. */
  readonly host?: string | undefined;
  /** Texts that are served instead of the directory's files, by their path in it. */
  readonly files?: Readonly<Record<string, string>>;
  readonly intercept?: Interceptor;
}

export interface StaticSite {
  readonly port: number;
  /** The address of the site's first page. */
  readonly url: string;
  readonly close: () => void;
}

/** Serves a directory. Rejects with the system's error, such as EADDRINUSE, if the port is not available. */
export function serveStaticSite(options: StaticSiteOptions): Promise<StaticSite>;
