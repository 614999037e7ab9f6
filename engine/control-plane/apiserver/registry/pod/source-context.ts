import type { Errors } from "../validation/rules.ts";

/** The fields of a volume's source. */
export type VolumeSourceFields = Readonly<Record<string, unknown>>;

/** The context for validating a volume source. */
export interface VolumeSourceContext {
  /** The field path of the source, such as `spec.volumes[0].iscsi`. */
  readonly path: string;
  readonly errors: Errors;
  /** The volume's name. */
  readonly volume: string;
  /** True for a PersistentVolume, whose Secret references must also name a namespace. */
  readonly isPersistent: boolean;
}
