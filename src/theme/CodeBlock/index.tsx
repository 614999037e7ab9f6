import StringContent from "@theme/CodeBlock/Content/String";
import { Children, type ComponentProps, type ReactNode } from "react";

type Props = Omit<ComponentProps<typeof StringContent>, "children"> & { readonly children?: ReactNode };

/** Docusaurus's own mounts every block a second time to correct its colours. Ours are CSS variables, so the served markup can stay. */
export default function CodeBlock({ children, ...props }: Props): ReactNode {
  return <StringContent {...props}>{Children.toArray(children).join("")}</StringContent>;
}
