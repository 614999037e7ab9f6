import Link from "@docusaurus/Link";
import type { ReactNode } from "react";
import type { ChapterRef } from "../../../ui/contents/claim.ts";
import { claimsText } from "../text/claims.ts";

export function ChapterLink({ place: { name, path } }: { readonly place: ChapterRef }): ReactNode {
  return <Link to={path}>{claimsText.chapter({ name })}</Link>;
}
