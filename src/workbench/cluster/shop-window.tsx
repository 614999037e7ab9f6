import "./shop-window.lazy.css";
import type { ReactNode } from "react";
import type { Session } from "../../runtime/protocol/session.ts";
import { shopWindowText } from "../text/shop-window.ts";
import { SealedFrame } from "../../pictures/views/browser/sealed-frame.tsx";
import { useShopPage } from "./use-shop-page.ts";

export interface ShopWindowProps {
  readonly session: Session;
  readonly onOpen: () => void;
}

/** The shop's live page in miniature, above a stage's picture. */
export function ShopWindow({ session, onOpen }: ShopWindowProps): ReactNode {
  const page = useShopPage(session);
  return (
    <div className="project-window">
      <div inert>
        {page === undefined ? (
          shopWindowText.closed()
        ) : (
          <SealedFrame html={page.html} title={shopWindowText.yourShop()} />
        )}
      </div>
      <p>
        <b>{shopWindowText.yourShop()}</b>
        {page === undefined ? <span>{shopWindowText.noPage()}</span> : <code>{page.address}</code>}
        <button type="button" className="button-text" onClick={onOpen}>
          {shopWindowText.visitShop()}
        </button>
      </p>
    </div>
  );
}
