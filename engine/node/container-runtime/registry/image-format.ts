// Follows the OCI image specification, config.md and layer.md. An image is a catalog image, which counts as one layer, and the steps that were built on it.

export interface BuiltImage {
  readonly id: string;
  /** The name of a public image, or `scratch`. */
  readonly base: string;
  readonly config: ImageConfig;
  readonly steps: readonly BuildStep[];
}

/** The members have the names of the specification, because `inspect` prints them. */
export interface ImageConfig {
  readonly User: string;
  readonly ExposedPorts?: Readonly<Record<string, object>>;
  readonly Env: readonly string[];
  readonly Entrypoint: readonly string[] | null;
  readonly Cmd: readonly string[] | null;
  readonly Volumes?: Readonly<Record<string, object>>;
  readonly WorkingDir: string;
  readonly Labels?: Readonly<Record<string, string>>;
  readonly StopSignal?: string;
}

export interface BuildStep {
  readonly createdBy: string;
  /** Milliseconds since 1970. */
  readonly createdAt: number;
  readonly sizeBytes: number;
  /** A real build would have made files here that the layer lacks, or has only as stand-ins. */
  readonly isAssumed?: true;
  /** Absent for a step that changes only the configuration. */
  readonly layer?: { readonly id: string; readonly files: readonly (readonly [path: string, file: LayerFile])[] };
}

/** A file of a container's disk (files/file-system.ts), or the mark that hides one of a lower layer. */
interface LayerFile {
  readonly text: string;
  readonly sizeBytes: number;
  readonly modifiedAt: number;
  readonly isDirectory: boolean;
  readonly target?: string;
  readonly isRemoved?: true;
}
