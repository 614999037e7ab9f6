/** What the newest of the running commands is doing. */
export interface Wait {
  readonly command: number;
  readonly line: string;
  /** The words of the program that waits, which may be one of several in the line. */
  readonly program: string;
  /** Whether that program runs until it is interrupted. */
  readonly isOpenEnded: boolean;
  readonly obstacle: Obstacle | undefined;
}

/** An object that the command has asked to remove, and that is still there. */
export interface Obstacle {
  readonly kind: "claim" | "finalizers" | "budget" | "pod" | "object";
  readonly name: string;
  /** The Pod that uses a claim, or an object's finalizers. */
  readonly holder: string;
}
