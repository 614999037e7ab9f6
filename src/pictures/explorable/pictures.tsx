import { createElement, memo, type ReactNode, useCallback, useMemo } from "react";
import { fillTemplate } from "./explorable-rules.ts";
import type { Explorable } from "../../runtime/protocol/explorable.ts";
import { VIEW_OPTIONS, type ViewName, type ViewOptions } from "../../runtime/protocol/view-request.ts";
import { componentOf } from "../views/load.ts";
import { carryOutClick, clickOn } from "./clicks.ts";
import { pictureComponentOf } from "../drawings/load.ts";
import type { FigureHandle, Target } from "../drawings/contract.ts";
import type { DriverProps } from "./use-driver.ts";
import { boxOf, useWidth } from "../drawings/kit/canvas/canvas.tsx";

const CLUSTER_HEIGHT = 300;

type Picture = Explorable["pictures"][number];

function withHeight(picture: Picture): Picture {
  return picture.view === "cluster" ? { height: CLUSTER_HEIGHT, ...picture } : picture;
}

interface Props extends DriverProps {
  readonly spec: Explorable;
  /** The displayed time. */
  readonly share: number;
  readonly handle?: FigureHandle | undefined;
}

export function Pictures({ spec, share, handle, driver, state, isInView }: Props): ReactNode {
  const { snapshot, run, isPlaying, status } = state;
  const pictures = useMemo(() => fillTemplate(spec.pictures, snapshot.values).map(withHeight), [spec, snapshot.values]);
  const onClick = useCallback((target: Target) => carryOutClick(driver, spec, target), [driver, spec]);
  const hintOf = useCallback((target: Target) => clickOn(spec, snapshot, target)?.label, [spec, snapshot]);
  const speed = isPlaying && isInView && status === "ready" ? (spec.speed ?? 0) : 0;
  const [element, width] = useWidth();
  return pictures.map((options, index) => {
    const { view, height } = options;
    const data = snapshot.pictures[index];
    return (
      <div
        key={index}
        ref={index === 0 ? element : undefined}
        className="explore-picture"
        data-view={view}
        style={{ height: height as number | undefined }}
      >
        {Object.hasOwn(VIEW_OPTIONS, view) ? (
          <BookView
            key={run}
            isPlaying={isPlaying && (spec.speed !== undefined || share < 1)}
            data={data}
            onClick={onClick}
            hintOf={hintOf}
            options={options as ViewOptions}
          />
        ) : (
          createElement(pictureComponentOf(view), {
            data,
            options,
            snapshot,
            share,
            size: boxOf(width, options),
            speed,
            controls: spec.controls,
            settings: state.settings,
            onSet: driver.set,
            handle,
            onClick,
          })
        )}
      </div>
    );
  });
}

interface BookViewProps {
  readonly data: unknown;
  readonly isPlaying: boolean;
  readonly options: ViewOptions;
  readonly onClick: (target: Target) => void;
  readonly hintOf: (target: Target) => string | undefined;
}

/** It is drawn for each snapshot, and not for each frame of the screen. */
const BookView = memo(({ data, options, onClick, hintOf, isPlaying }: BookViewProps): ReactNode => {
  const props = { data, options, onActivate: onClick, activationHint: hintOf, clock: isPlaying ? "running" : "paused" };
  return createElement(componentOf(options["view"] as ViewName), props);
});
