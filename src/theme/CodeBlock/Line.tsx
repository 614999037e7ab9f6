import type { Props } from "@theme/CodeBlock/Line";
import OriginalLine from "@theme-original/CodeBlock/Line";
import { memo, type NamedExoticComponent } from "react";

/** A block renders again once it has been measured, and when the colour scheme changes. Neither affects its lines. */
const Line: NamedExoticComponent<Props> = memo<Props>(OriginalLine, (one, other) => one.line === other.line);

export default Line;
