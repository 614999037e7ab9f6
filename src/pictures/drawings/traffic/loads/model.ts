import type { SentOrder } from "@workbook/labs";

export interface Loads extends Route {
  readonly client: string;
  readonly service: string;
  readonly orders: readonly OrderMark[];
  readonly pods: readonly PodMark[];
  /** What the task is about. */
  readonly unit: "orders" | "seconds" | "paths";
  readonly limit: number | undefined;
  readonly wantsOverload: boolean;
}

export interface OrderMark extends SentOrder {
  /** The work that its Pod got before it. */
  readonly below: number;
  /** Whether it is beyond its Pod's limit, or at the wrong Pod. */
  readonly isBad: boolean;
}

export interface PodMark {
  readonly name: string;
  /** A generated name is replaced by that of the app. */
  readonly label: string;
  /** Whether it has joined or replaced the Pods with which the lab began. */
  readonly isNew: boolean;
  readonly work: number;
  readonly port: number | undefined;
  readonly wantedPaths: readonly string[];
}

export interface Route {
  readonly selector: string;
  readonly proxies: readonly ProxyMark[];
  /** Where the selected proxy sends its requests. */
  readonly upstream: Upstream | undefined;
}

export interface ProxyMark {
  readonly name: string;
  readonly layer: 4 | 7;
  readonly isReady: boolean;
  readonly isSelected: boolean;
}

export type Upstream =
  | { readonly kind: "service"; readonly name: string; readonly port: number }
  | { readonly kind: "pods"; readonly port: number }
  | { readonly kind: "loop" | "gone" };
