import { chapterOf, isPlayground } from "../session/playground.ts";
import type { ViewName, ViewOptions } from "../session/view-request.ts";

const ABOUT_CONTROL_PLANE: ReadonlySet<string> = new Set([
  "components",
  "api-server",
  "etcd",
  "controllers",
  "scheduler",
  "kubelet",
  "crds",
  "programming",
]);

/** The options that a view opens with, by the id of a chapter, of its cluster or of one of its labs. */
export function initialOptionsOf(view: ViewName, id: string): ViewOptions {
  const [chapter = ""] = (isPlayground(id) ? chapterOf(id) : id).split("/");
  return view === "cluster" && ABOUT_CONTROL_PLANE.has(chapter) ? { control: "shown" } : {};
}
