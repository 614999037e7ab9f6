// What the instructions of a stage read and change.
import { environmentOf } from "../../../node/container-runtime/registry/built-image.ts";
import type { BuiltImage, ImageConfig } from "../../../node/container-runtime/registry/image-format.ts";
import type { DockerSteps } from "../context.ts";
import { isIncomplete, isPlaceholderName } from "./assumptions.ts";
import type { FileTree } from "./copy.ts";
import { type Instruction, type Variables, expandWords } from "./dockerfile.ts";
import type { MountSources } from "./mounts.ts";
import type { Progress } from "./progress.ts";
import type { Scope } from "./settings.ts";

export interface Stage {
  readonly name: string | undefined;
  /** Its `FROM` is the first. */
  readonly instructions: readonly [Instruction, ...Instruction[]];
}

export interface Build extends Progress, MountSources {
  readonly stages: readonly Stage[];
  /** The values of `--build-arg`, and of the arguments before the first `FROM`. */
  readonly buildArgs: Variables;
  readonly globals: Variables;
  readonly built: Map<Stage, BuiltImage>;
}

/** A stage while it is built. */
export interface StageState {
  readonly stage: Stage;
  readonly args: Map<string, string>;
  image: BuiltImage;
  shell: readonly string[];
  hasOwnCommand: boolean;
}

/** The effect of an instruction. `inputs` is part of the cache key, and `files` is called only on a cache miss. */
export interface InstructionChange {
  readonly config?: Partial<ImageConfig>;
  readonly inputs?: unknown;
  readonly files?: () => DockerSteps<StepFiles>;
}

export interface StepFiles {
  readonly files: FileTree;
  /** See `BuildStep`. */
  readonly isAssumed?: boolean;
}

export function scopeOf({ image: { config }, args, shell, hasOwnCommand }: StageState): Scope {
  return { config, shell, hasOwnCommand, variables: new Map([...args, ...environmentOf(config)]) };
}

/** Such a build goes on with assumptions where another would stop at what is not simulated. */
export function usesPlaceholder({ stages, globals }: Build, image: BuiltImage): boolean {
  const bases = stages.map(({ instructions: [from] }) => expandWords(from.text, globals)[0] ?? "");
  return (
    isIncomplete(image) || bases.some((base) => isPlaceholderName(base) && !stages.some(({ name }) => name === base))
  );
}
