import type { Picture } from "../../../runtime/protocol/explorable.ts";

export function textOption(picture: Picture, name: string): string {
  const value = picture[name];
  if (typeof value !== "string") throw new Error(`the ${picture.view} picture needs the option "${name}"`);
  return value;
}
