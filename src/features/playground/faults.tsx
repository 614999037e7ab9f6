import type { Fault, Outages } from "@workbook/engine";
import { type ReactNode, useMemo, useState } from "react";
import { type FaultSwitch, faultSwitchesOf, isDown, switchesOn } from "../../runtime/protocol/free-cluster.ts";
import type { Session } from "../../runtime/protocol/session.ts";
import { playgroundText } from "./text/playground.ts";
import { workbenchText } from "../../workbench/text/workbench.ts";
import { type PartMenus, PartMenusContext } from "../../pictures/views/cluster/part-menus.ts";
import { useSession } from "../../workbench/session/use-session.ts";
import { renderHandles } from "./fault-handles.tsx";
import { type MenuItem, PartMenu } from "./part-menu.tsx";

interface Props {
  readonly cluster: string;
  readonly session: Session;
  readonly onAct: (fault: Fault) => void;
  readonly children: ReactNode;
}

interface Selection {
  readonly key: string;
  readonly anchor: SVGElement;
  readonly explain: (() => void) | undefined;
}

const NO_OUTAGES: Outages = { stopped: [], network: [] };

function availableOn(cluster: string, part: string, outages: Outages): readonly FaultSwitch[] {
  return switchesOn(cluster, part).filter(({ host }) => host === undefined || !isDown(host, outages));
}

/** Gives each node, link and component of the cluster picture inside it a menu of faults. */
export function Faults({ cluster, session, onAct, children }: Props): ReactNode {
  // Each frame has a new object, so the text tells whether anything changed.
  const outagesJson = useSession(session, ({ frame }) => JSON.stringify(frame?.outages ?? NO_OUTAGES));
  const outages = useMemo(() => JSON.parse(outagesJson) as Outages, [outagesJson]);
  const [selection, select] = useState<Selection>();
  const menus = useMemo((): PartMenus => {
    const open: PartMenus["open"] = (key, anchor, explain) => select({ key, anchor, explain });
    return {
      has: (key) => availableOn(cluster, key, outages).length > 0,
      open,
      overlay: (layout) => renderHandles({ layout, links: faultSwitchesOf(cluster).links, outages, open }),
    };
  }, [cluster, outages]);
  const itemsOf = ({ key, explain }: Selection): readonly MenuItem[] => [
    ...availableOn(cluster, key, outages).map(({ kind, name, on, off, isOn }) =>
      isOn(outages)
        ? { label: playgroundText[`${kind}.off`]({ name }), isRepair: true, act: () => onAct(off) }
        : { label: playgroundText[`${kind}.on`]({ name }), act: () => onAct(on) },
    ),
    ...(explain === undefined ? [] : [{ label: workbenchText.why(), act: explain }]),
  ];
  return (
    <PartMenusContext value={menus}>
      {children}
      {selection === undefined ? null : (
        <PartMenu
          key={selection.key}
          anchor={selection.anchor}
          items={itemsOf(selection)}
          onClose={() => select(undefined)}
        />
      )}
    </PartMenusContext>
  );
}
