import "./shop-window.lazy.css";
import { type ReactNode, useCallback } from "react";
import type { Session, ViewResult } from "../../runtime/protocol/session.ts";
import { shopWindowText } from "../text/shop-window.ts";
import { SealedFrame } from "../../pictures/views/browser/sealed-frame.tsx";
import type { BrowserView } from "../../pictures/worker/browser/browser-view.ts";
import { useViewData } from "./use-view-data.ts";

export interface ShopWindowProps {
  readonly session: Session;
  readonly onOpen: () => void;
}

/** Each look loads the page again. */
const PAUSE_MILLIS = 2000;

/** The shop's live page in miniature, above a stage's picture. */
export function ShopWindow({ session, onOpen }: ShopWindowProps): ReactNode {
  const request = useCallback(() => session.look({ name: "browser", options: {} }), [session]);
  const page = pageIn(useViewData(session, request, undefined, PAUSE_MILLIS));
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

function pageIn(result: ViewResult | undefined): Readonly<Record<"address" | "html", string>> | undefined {
  if (result?.kind !== "data") return undefined;
  const { address, visit } = JSON.parse(result.json) as BrowserView;
  return visit?.page.kind === "response" && visit.page.isHtml ? { address, html: visit.page.body } : undefined;
}
