import type { KubernetesObject } from "../../../../api/object.ts";

/**
 * An API type before validation: any field may be missing, and an enum may be any string. The generated types describe
 * only valid objects.
 */
export type Decoded<T> = unknown extends T
  ? unknown
  : T extends string
    ? string
    : T extends readonly (infer Element)[]
      ? readonly Decoded<Element>[]
      : T extends object
        ? string extends keyof T
          ? { readonly [Key in keyof T]: Decoded<T[Key]> }
          : { readonly [Key in keyof T]?: Decoded<T[Key]> }
        : T;

/** The decoded view of a whole object: its metadata keeps the type that all objects share. */
export type DecodedObject<T extends KubernetesObject> = Decoded<Omit<T, "metadata">> & Pick<T, "metadata">;
