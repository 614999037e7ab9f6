import type { PictureOptions } from "@workbook/labs";
import type { ReactNode } from "react";
import type { DrawingProps } from "../../contract.ts";
import { Chart, useScale } from "../../general/lanes/chart.tsx";
import { sliderOf } from "../../kit/controls/slider.ts";
import { Body } from "./body.tsx";
import { Caption } from "./caption.tsx";
import { Customers } from "./customers.tsx";
import { Goals } from "./goals.tsx";
import { LivenessGrips } from "./grips.tsx";
import { layOut } from "./layout.ts";
import { Probes } from "./probes.tsx";
import type { VitalsPicture } from "./reader.ts";

const GUTTER = 14;

export function Drawing(props: DrawingProps<VitalsPicture, PictureOptions["vitals"]>): ReactNode {
  const { data, options, share, size } = props;
  const kill = sliderOf(props, options.drag?.kill);
  const period = sliderOf(props, options.drag?.period);
  return (
    <Chart
      window={{ from: 0, to: data.length }}
      now={share * data.length}
      height={size.height}
      gutter={GUTTER}
      controls={(kill ?? period) && <LivenessGrips data={data} kill={kill} period={period} />}
    >
      <Content data={data} />
    </Chart>
  );
}

function Content({ data }: { readonly data: VitalsPicture }): ReactNode {
  const parts = { data, layout: layOut(data, useScale()) };
  return (
    <>
      {parts.layout.isLow ? null : <Probes {...parts} />}
      <Body {...parts} />
      <Customers {...parts} />
      <Caption {...parts} />
      <Goals {...parts} />
    </>
  );
}
