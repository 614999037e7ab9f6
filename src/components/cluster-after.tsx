import type { ClusterView } from "@workbook/engine";
import type { ReactNode } from "react";
import { Cluster } from "../views/cluster/cluster.tsx";
import { words } from "../words/workbench.ts";

/** The cluster after the commands of a chapter. */
export function ClusterAfter({ view }: { readonly view: ClusterView }): ReactNode {
  return (
    <>
      <h3>{words.afterwards()}</h3>
      <Cluster data={view} options={{}} />
    </>
  );
}
