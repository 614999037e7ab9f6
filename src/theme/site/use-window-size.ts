// Replaces Docusaurus's hook, which builds a phone's hidden menus in the same task that ends hydration. A transition yields to the reader's input.
import { startTransition, useEffect, useState } from "react";

type WindowSize = "desktop" | "mobile" | "ssr";

export function useWindowSize(): WindowSize {
  const [size, setSize] = useState<WindowSize>("ssr");
  useEffect(() => {
    const narrow = matchMedia("(max-width: 996px)");
    const update = (): void => setSize(narrow.matches ? "mobile" : "desktop");
    startTransition(update);
    narrow.addEventListener("change", update);
    return () => narrow.removeEventListener("change", update);
  }, []);
  return size;
}
