import { type Context, createContext, useContext } from "react";
import type { NameColors } from "../../session/explorable.ts";

export const NamesContext: Context<NameColors | undefined> = createContext<NameColors | undefined>(undefined);

interface NameAttributes {
  readonly "data-name"?: string;
  readonly "data-color"?: string;
}

/**
 * Returns a function that gives an object in a drawing the color of its name in the text, as `--name-color`. An object
 * such as `web-7d4b9-x2x4q` also matches the name `web`.
 */
export function useNames(): (objectName: string) => NameAttributes {
  const names = Object.entries(useContext(NamesContext) ?? {});
  return (objectName) => {
    const match =
      names.find(([name]) => name === objectName) ?? names.find(([name]) => objectName.startsWith(`${name}-`));
    return match === undefined ? {} : { "data-name": match[0], "data-color": match[1] };
  };
}
