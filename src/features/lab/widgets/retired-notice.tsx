import Link from "@docusaurus/Link";
import type { ReactNode } from "react";
import type { LabLinks } from "../../../runtime/protocol/card.ts";
import { labText } from "../../../text/lab.ts";
import { useIsEmbedded } from "../../../ui/use-is-embedded.ts";

/** Leads from a retired lab to its replacement. Other labs have no notice. */
export function RetiredNotice({ card: { replacement } }: { readonly card: LabLinks }): ReactNode {
  const isEmbedded = useIsEmbedded();
  if (replacement === undefined) return null;
  return (
    <p className="retired-notice">
      {labText.retired()}{" "}
      <Link to={replacement.path} target={isEmbedded ? "_blank" : "_self"}>
        {replacement.title}
      </Link>
    </p>
  );
}
