// A figure's first picture, without its controls and its engine, for a tile of the gallery.
import type { ReactNode } from "react";
import type { ExplorableCard, Picture } from "../../runtime/protocol/explorable.ts";
import { VIEW_OPTIONS, type ViewName, type ViewOptions } from "../../runtime/protocol/view-request.ts";
import { usePlayback } from "../../ui/player/use-playback.ts";
import { boxOf } from "../drawings/kit/canvas/canvas.tsx";
import { NamesContext } from "../drawings/kit/shapes/names.ts";
import { type DrawingComponent, loadComponent } from "../drawings/load.ts";
import { componentOf, loadView } from "../views/load.ts";
import { useSize } from "../views/use-size.ts";
import { fillTemplate } from "./explorable-rules.ts";
import "../views/views.css";
import "./explorable.css";

/** Drawings lay themselves out as on a phone, where they leave out the most. */
const WIDTH = 400;

const ignore = (): void => undefined;

/** Resolves once the picture's code has loaded, so that the result is never empty. */
export async function loadMiniature(card: ExplorableCard): Promise<ReactNode> {
  const options = fillTemplate(card.spec.pictures, card.first.values)[0]!;
  if (!Object.hasOwn(VIEW_OPTIONS, options.view))
    return <DrawingMiniature card={card} options={options} Drawing={await loadComponent(options.view)} />;
  await loadView(options.view as ViewName);
  const View = componentOf(options.view as ViewName);
  return (
    <Reduced>
      <div style={{ height: boxOf(WIDTH, options).height }}>
        <View data={card.first.pictures[0]} options={options as ViewOptions} />
      </div>
    </Reduced>
  );
}

interface Props {
  readonly card: ExplorableCard;
  readonly options: Picture;
  readonly Drawing: DrawingComponent;
}

/** Shows the last frame, and plays the run when the reader points at it. */
function DrawingMiniature({ card: { spec, first }, options, Drawing }: Props): ReactNode {
  const { share, isPlaying, replay } = usePlayback((spec.seconds ?? 0) * 1000, 1, { startsAtEnd: true });
  return (
    <Reduced onPoint={isPlaying ? undefined : replay}>
      <NamesContext value={spec.names}>
        <Drawing
          data={first.pictures[0]}
          options={options}
          snapshot={first}
          share={share}
          size={boxOf(WIDTH, options)}
          speed={0}
          onClick={ignore}
        />
      </NamesContext>
    </Reduced>
  );
}

interface ReducedProps {
  readonly onPoint?: (() => void) | undefined;
  readonly children: ReactNode;
}

/** Scales its content to fit its parent. */
function Reduced({ onPoint, children }: ReducedProps): ReactNode {
  const [frame, room] = useSize();
  const [content, size] = useSize();
  const scale = room && size && Math.min(room.width / size.width, room.height / size.height);
  return (
    <div ref={frame} className="miniature" onPointerEnter={onPoint}>
      <div ref={content} className="view" style={{ width: WIDTH, scale }} inert>
        {children}
      </div>
    </div>
  );
}
