import { InlineCode } from "@site/src/ui/inline-code.tsx";
import { Children, type ReactNode } from "react";

interface Props {
  readonly children?: ReactNode;
  /** Set by color-names.ts. */
  readonly "data-color"?: string;
}

/** Inline code of the chapters: MDX gives it as text. */
export default function CodeInline({ children, "data-color": color }: Props): ReactNode {
  return <InlineCode text={Children.toArray(children).join("")} color={color} />;
}
