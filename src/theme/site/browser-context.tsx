// Replaces Docusaurus's module behind `useIsBrowser`, whose update renders much of a page again in one task. A transition yields to the reader's input.
import {
  type Context as ReactContext,
  createContext,
  type ReactNode,
  startTransition,
  useEffect,
  useState,
} from "react";

export const Context: ReactContext<boolean> = createContext(false);

export function BrowserContextProvider({ children }: { readonly children: ReactNode }): ReactNode {
  const [isBrowser, setIsBrowser] = useState(false);
  useEffect(() => startTransition(() => setIsBrowser(true)), []);
  return <Context value={isBrowser}>{children}</Context>;
}
