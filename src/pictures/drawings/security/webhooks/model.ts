import type { Cover } from "../../reading/sight.ts";
export interface WebhooksContent {
  readonly webhooks: readonly WebhookMark[];
  readonly requests: readonly RequestMark[];
  /** Set while the webhooks are for the learner to find. */
  readonly cover: Cover | undefined;
  readonly isFailed: boolean;
}

/** Why the API server cannot call a webhook. `stopped` is the work of the commands before the first request. */
export type Outage = "noPod" | "noCertificate" | "stopped";

export interface WebhookMark {
  /** The name of its configuration. */
  readonly name: string;
  /** The namespace of its Service. */
  readonly namespace: string;
  readonly outage: Outage | undefined;
  readonly failurePolicy: string;
  /** Its selectors. It is empty if it is called for every namespace. */
  readonly scope: string;
}

/** What a webhook did with a request. `called` leaves its answer open, because another one has failed. `ignored` and `failed` say that it could not be called. */
export type Crossing = "absent" | "skipped" | "called" | "allowed" | "denied" | "ignored" | "failed";

export interface RequestMark {
  readonly label: string;
  readonly namespace: string;
  readonly mustPass: boolean;
  readonly hasPassed: boolean;
  /** One for each webhook. */
  readonly crossings: readonly Crossing[];
  /** The HTTP status of a refusal. */
  readonly code: number | undefined;
  readonly isGood: boolean;
}
