import type { PodMark } from "../../reading/marks.ts";

export interface SharesContent {
  readonly client: string;
  readonly service: string;
  readonly selector: readonly string[];
  /** Where the Service leads. */
  readonly leadsTo: "proxy" | "app" | "nothing";
  readonly proxy: ProxyMark;
  /** Whether the proxy sends its requests back to the Service that leads to it. */
  readonly isLoop: boolean;
  readonly app: string;
  readonly pods: readonly (PodMark & { readonly requests: number })[];
  /** The error, if no Pod has responded. */
  readonly error: string;
  /** Whether the requests were sent again after further commands. */
  readonly isRepeated: boolean;
  readonly isFailed: boolean;
}

export interface ProxyMark {
  readonly name: string;
  readonly pod: PodMark | undefined;
  readonly labels: readonly string[];
  /** The host in its `proxy_pass`. */
  readonly upstream: string;
}
