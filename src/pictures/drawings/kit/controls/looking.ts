import { type Context, createContext } from "react";

/** What a "?" needs to be a button. */
export interface Looking {
  /** Lies over the drawing, and holds the buttons. */
  readonly layer: HTMLElement;
  readonly onLook: (command: string) => void;
}

export const LookingContext: Context<Looking | undefined> = createContext<Looking | undefined>(undefined);
