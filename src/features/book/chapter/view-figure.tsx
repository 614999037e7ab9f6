import { createElement, type ReactNode } from "react";
import type { ViewName, ViewOptions } from "../../../runtime/protocol/view-request.ts";
import { componentOf } from "../../../pictures/views/load.ts";
import { Island } from "../../../ui/loading/island.tsx";
import { useViews } from "../../../ui/loading/use-card.ts";

/** The build fills in `page`, and `index`, which counts the views of the page. */
type Props = ViewOptions & {
  readonly page: string;
  readonly index: string;
  readonly name: ViewName;
  readonly caption: string;
  readonly alt: string;
};

/** `<View />` in a chapter: the cluster after the commands above it, computed when the site was built. */
export function ViewFigure(props: Props): ReactNode {
  return (
    <figure className="view-figure">
      <div data-pagefind-ignore="">
        <Island name={`view-${props.page}-${props.index}`} waiting={null}>
          <ViewContent {...props} />
        </Island>
      </div>
      <figcaption>
        {props.caption.split("`").map((part, index) => (index % 2 === 0 ? part : <code key={index}>{part}</code>))}
      </figcaption>
    </figure>
  );
}

function ViewContent({ page, index, name, alt, ...options }: Props): ReactNode {
  return createElement(componentOf(name), { data: useViews(page)[Number(index)], options, alt });
}
