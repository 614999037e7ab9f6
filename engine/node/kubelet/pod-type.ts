import type * as Api from "../../api/generated/types.ts";
import type { NamespacedMeta, ObjectMeta } from "../../api/object.ts";

/** A stored Pod or a static one. A static Pod comes from a file, so it has no resourceVersion or creationTimestamp. */
export interface Pod extends Api.Pod {
  readonly metadata: ObjectMeta & Pick<NamespacedMeta, "name" | "namespace" | "uid">;
}
