import type { ComponentType, ReactNode } from "react";
import { LoadBoundary } from "./load-boundary.tsx";
import { useLoaded } from "./use-loaded.ts";

/** A component that shows nothing until its code has loaded. */
export function lazyComponent<Props extends object>(load: () => Promise<ComponentType<Props>>): ComponentType<Props> {
  function Loaded(props: Props): ReactNode {
    const code = useLoaded(async () => ({ Component: await load() }));
    return code === undefined ? null : <code.Component {...props} />;
  }
  return function Lazy(props: Props): ReactNode {
    return (
      <LoadBoundary>
        <Loaded {...props} />
      </LoadBoundary>
    );
  };
}
