import { useCodeBlockContext } from "@docusaurus/theme-common/internal";
import type { Props } from "@theme/CodeBlock/Content";
import OriginalContent from "@theme-original/CodeBlock/Content";
import { useIsHydrated } from "@site/src/ui/loading/use-is-hydrated.ts";
import { type ReactNode, useState } from "react";

/** Hydration leaves the attributes and the children of an element with this content as they were served. */
const AS_SERVED = { __html: "" };

/** Keeps the highlighted code of a served page, which would otherwise be tokenized again and hydrated token by token. */
export default function Content(props: Props): ReactNode {
  const { codeBlockRef } = useCodeBlockContext().wordWrap;
  const [isServed] = useState(!useIsHydrated() && typeof document !== "undefined");
  if (!isServed) return <OriginalContent {...props} />;
  return <pre ref={codeBlockRef} dangerouslySetInnerHTML={AS_SERVED} suppressHydrationWarning />;
}
