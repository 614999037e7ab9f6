// The scene of `vitals` without a task. A chapter opens with it, so it imports neither goals nor handles.
import type { PictureOptions } from "@workbook/labs";
import { lazy, type ReactNode, Suspense } from "react";
import { vitalsText } from "../../../text/vitals.ts";
import type { DrawingProps } from "../../contract.ts";
import { useScale } from "../../general/lanes/chart.tsx";
import { Label } from "../../general/lanes/parts.tsx";
import { widthOf } from "../../kit/layout/fit.ts";
import { Body, Kills } from "../vitals/body.tsx";
import { Customers } from "../vitals/customers.tsx";
import { LABEL_LIFT, layOut } from "../vitals/layout.ts";
import type { VitalsPicture } from "../vitals/model.ts";
import { Probes } from "../vitals/probes.tsx";
import { Timeline } from "../vitals/timeline.tsx";

const Grips = lazy(async () => ({ default: (await import("../vitals/grips.tsx")).Grips }));
const BudgetScene = lazy(async () => ({ default: (await import("./budget-scene.tsx")).BudgetScene }));

export function Drawing(props: DrawingProps<VitalsPicture, PictureOptions["lifelines"]>): ReactNode {
  if (props.handle !== undefined) return <BudgetScene {...props} handle={props.handle} />;
  const { drag } = props.options;
  const sceneWith = (controls: ReactNode): ReactNode => (
    <Timeline {...props} controls={controls}>
      <Content data={props.data} hasGrips={drag !== undefined} />
    </Timeline>
  );
  const scene = sceneWith(undefined);
  // The build cannot put a boundary inside an SVG into the served page, so this one surrounds the whole scene.
  return drag ? <Suspense fallback={scene}>{sceneWith(<Grips {...props} drag={drag} />)}</Suspense> : scene;
}

function Content({ data, hasGrips }: { readonly data: VitalsPicture; readonly hasGrips: boolean }): ReactNode {
  const scale = useScale();
  const { left } = scale;
  const layout = layOut(data, scale);
  const labels = [{ kind: "name", left, right: left + widthOf(data.name, "bold", "large") }] as const;
  const parts = { data, layout, labels, hasGrips };
  return (
    <>
      <Body {...parts} />
      <Probes {...parts} />
      <Kills {...parts} />
      <Customers {...parts} />
      {data.customers.length > 0 && data.spare === undefined ? (
        <Label x={left} y={layout.captionY} text={vitalsText.customers()} align={0} />
      ) : null}
      {hasGrips ? null : <Label x={left} y={layout.body.y - LABEL_LIFT} text={data.name} align={0} />}
    </>
  );
}
