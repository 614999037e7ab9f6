import { type Context, createContext, useContext, useEffect, useState } from "react";
import type { NameColors } from "../../../../runtime/protocol/explorable.ts";

export const NamesContext: Context<NameColors | undefined> = createContext<NameColors | undefined>(undefined);
export const PointedNameContext: Context<string | undefined> = createContext<string | undefined>(undefined);

/** The colored name in the text that the pointer is on. */
export function usePointedName(): string | undefined {
  const [name, setName] = useState<string>();
  useEffect(() => {
    const follow = ({ target }: Event): void =>
      setName((target as Element).closest("code[data-color]")?.textContent ?? undefined);
    document.addEventListener("pointerover", follow);
    return () => document.removeEventListener("pointerover", follow);
  }, []);
  return name;
}

interface NameAttributes {
  readonly "data-name"?: string;
  readonly "data-color"?: string;
  readonly "data-pointed"?: "" | undefined;
}

/**
 * Returns a function that gives an object in a drawing the color of its name in the text, as `--name-color`. An object
 * such as `web-7d4b9-x2x4q` also matches the name `web`.
 */
export function useNames(): (objectName: string) => NameAttributes {
  const names = Object.entries(useContext(NamesContext) ?? {});
  const pointed = useContext(PointedNameContext);
  return (objectName) => {
    const match =
      names.find(([name]) => name === objectName) ?? names.find(([name]) => objectName.startsWith(`${name}-`));
    if (match === undefined) return {};
    const [name, color] = match;
    return { "data-name": name, "data-color": color, "data-pointed": name === pointed ? "" : undefined };
  };
}
