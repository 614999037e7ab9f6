import type { Fault, Health, ObjectReference } from "@workbook/engine";
import type { ViewOptions } from "../../runtime/protocol/view-request.ts";

/** What every view receives. */
export interface ViewProps<Content> {
  readonly data: Content;
  readonly options: ViewOptions;
  /** What the picture shows, for readers who cannot see it. */
  readonly alt?: string | undefined;
  /** Absent in a chapter, where no cluster is running. */
  readonly live?: LiveControls | undefined;
}

/** What a view can do to a running cluster. */
export interface LiveControls {
  /** Milliseconds since the lab began. */
  readonly now: number;
  /** Asks for the data again with these options changed. */
  readonly set: (options: ViewOptions) => void;
  readonly act: (fault: Fault) => void;
  readonly seek: (at: number) => void;
  /** Advances to the next moment in which anything happens. */
  readonly skip: () => void;
  /** Opens the explanation of why an object is as it is. */
  readonly ask: (object: ObjectReference) => void;
}

/** The color of each state, as `data-tone` in views.css. */
export const TONES: Readonly<Record<Health, string>> = {
  ready: "good",
  pending: "wait",
  failing: "bad",
  terminating: "leave",
  completed: "plain",
};

/** `web-666b57bf7b-gmz47` becomes `web-…-gmz47`, because the hash of a Pod template tells a reader little. */
export function withoutHash(text: string): string {
  return text.replace(/-[\da-z]{8,10}(?=-[\da-z]{5}\b)/g, (hash) => (/\d/.test(hash) ? "-…" : hash));
}
