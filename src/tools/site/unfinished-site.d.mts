import type { Interceptor } from "../../server/static-site.d.mts";

/** What build-site.ts sends. It receives the paths of the data files that pages wait for, and answers each. */
export type BuildMessage =
  | { readonly kind: "started" }
  | {
      readonly kind: "bundled";
      /** The language's directory, which is empty for the first. */
      readonly directory: string;
      /** The HTML to serve for each of its pages. */
      readonly page: string;
    }
  | { readonly kind: "answered"; readonly path: string };

export interface UnfinishedSite {
  readonly intercept: Interceptor;
  readonly onLine: (line: string) => void;
  readonly onMessage: (message: BuildMessage) => void;
  readonly onEnd: (status: "finished" | "failed") => void;
}

/** Answers the requests for what is not yet in `directory`. `askFor` sends a path to the build. */
export function unfinishedSite(directory: string, askFor: (path: string) => void): UnfinishedSite;
