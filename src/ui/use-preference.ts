import { useState } from "react";

const PREFIX = "workbook.preference.";

/** A setting that this browser remembers. Where storage is blocked or full, it lasts until the lab is closed. */
export function usePreference(name: string): readonly [value: string | undefined, choose: (value: string) => void] {
  const [value, setValue] = useState(() => read(name));
  const choose = (chosen: string): void => {
    setValue(chosen);
    try {
      localStorage.setItem(PREFIX + name, chosen);
    } catch {
      // The lab already reports unusable storage.
    }
  };
  return [value, choose];
}

function read(name: string): string | undefined {
  try {
    return localStorage.getItem(PREFIX + name) ?? undefined;
  } catch {
    return undefined;
  }
}
