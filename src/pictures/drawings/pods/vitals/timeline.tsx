import type { ReactNode } from "react";
import type { DrawingProps } from "../../contract.ts";
import { Chart } from "../../general/lanes/chart.tsx";
import { mix } from "../../kit/layout/motion.ts";
import type { VitalsPicture } from "./model.ts";

const GUTTER = 14;

interface Props extends Pick<DrawingProps<VitalsPicture>, "data" | "share" | "size"> {
  readonly controls: ReactNode;
  readonly children: ReactNode;
}

/** The time axis of the part of the run that is drawn. */
export function Timeline({ data: { from = 0, length: to }, share, size, controls, children }: Props): ReactNode {
  return (
    <Chart window={{ from, to }} now={mix(from, to, share)} height={size.height} gutter={GUTTER} controls={controls}>
      {children}
    </Chart>
  );
}
