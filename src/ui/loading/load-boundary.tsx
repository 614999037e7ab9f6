import { Component, type ReactNode, useEffect, useRef } from "react";
import { isLoadFailure } from "../../runtime/protocol/load-failure.ts";
import { storageText } from "../../text/storage.ts";

interface Props {
  readonly children: ReactNode;
  /** Whether the reader just asked for this content, so that the message should come into view. */
  readonly isRequested?: boolean;
}

/** Explains a file that did not load, in place of the content that needs it. Any other error goes on to the page. */
export class LoadBoundary extends Component<Props, { readonly error: unknown }> {
  override state: { readonly error: unknown } = { error: undefined };

  static getDerivedStateFromError(error: unknown): { readonly error: unknown } {
    return { error };
  }

  override render(): ReactNode {
    const { error } = this.state;
    if (error === undefined) return this.props.children;
    if (!isLoadFailure(error)) throw error;
    return <LoadFailure isRequested={this.props.isRequested === true} />;
  }
}

/** A reload fixes both causes: it fetches the new build, and reopens the lab that the address names. */
export function LoadFailure({ isRequested }: { readonly isRequested: boolean }): ReactNode {
  const button = useRef<HTMLButtonElement>(null);
  useEffect(() => {
    if (isRequested) button.current?.focus();
  }, [isRequested]);
  return (
    <div className="warning" role="alert">
      <p>{navigator.onLine ? storageText.notLoaded() : storageText.offline()}</p>
      <button ref={button} type="button" className="button-main" onClick={() => location.reload()}>
        {storageText.reload()}
      </button>
    </div>
  );
}
