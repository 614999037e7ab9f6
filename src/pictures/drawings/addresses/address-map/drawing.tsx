import "../../kit/canvas/sheet.css";
import "./address-map.css";
import { lazy, type ReactNode } from "react";
import { addressMapText } from "../../../text/address-map.ts";
import type { DrawingProps } from "../../contract.ts";
import { Svg } from "../../kit/canvas/canvas.tsx";
import { WON_STYLE } from "../../kit/shapes/goal.tsx";
import { stepAt, StepList, stepListHeight } from "../../kit/canvas/step-list.tsx";
import { CableScene } from "./cable-scene.tsx";
import { layOut } from "./layout.ts";
import { type AddressMap, type AddressMapOptions, REVEAL } from "./model.ts";
import { outcomeOf } from "./outcome.ts";
import { ClassBar, describeRange, Ruler } from "./rulers.tsx";

const LevelParts = lazy(async () => ({ default: (await import("./level-parts.tsx")).LevelParts }));
const PrefixScene = lazy(async () => ({ default: (await import("./prefix-scene.tsx")).PrefixScene }));
const HostGoals = lazy(async () => ({ default: (await import("./level-parts.tsx")).HostGoals }));

export function Drawing(props: DrawingProps<AddressMap, Pick<AddressMapOptions, "steps">>): ReactNode {
  const { data, options, size, handle } = props;
  if (handle !== undefined) return <PrefixScene {...props} handle={handle} />;
  if (data.earlier === undefined) return <OneMap {...props} />;
  const maps = [...data.earlier, data];
  const steps = maps.map((map, index) => ({ label: options.steps?.[index]?.label ?? "", ...outcomeOf(map) }));
  const playing = stepAt(maps.length, props.share);
  const shown = maps[playing.index] ?? data;
  // A step that sends nothing has its outcome at once.
  const sendsPackets =
    shown.scene.kind === "cable" && (shown.scene.isLoop || shown.scene.hosts.some(({ state }) => state !== "idle"));
  const share = sendsPackets ? playing.share : 1;
  const height = stepListHeight(maps.length, size.width);
  return (
    <>
      <Svg className="drawing-sheet" width={size.width} height={height} isNarrow aria-hidden>
        <StepList steps={steps} playing={{ ...playing, share }} width={size.width} />
      </Svg>
      <OneMap
        {...props}
        data={{ ...shown, earlier: maps.slice(0, playing.index) }}
        share={share * REVEAL}
        size={{ ...size, height: size.height - height }}
      />
    </>
  );
}

function OneMap(props: DrawingProps<AddressMap, Pick<AddressMapOptions, "steps">>): ReactNode {
  const { data, size, share, verdict } = props;
  const { scene, bits, goals } = data;
  const isWon = verdict?.isSolved === true;
  const { blocks, classes, plan, reaches, scene: box } = layOut(data, size);
  const levelParts =
    scene.kind !== "cable" || scene.groups.length > 0 || bits !== undefined || plan || reaches ? (
      <LevelParts {...props} />
    ) : undefined;
  return (
    <div
      role={levelParts === undefined ? "img" : "group"}
      aria-label={describe(data)}
      style={isWon ? WON_STYLE : undefined}
    >
      <Svg className="drawing-sheet" {...size} controls={levelParts} isNarrow aria-hidden>
        {goals.length > 0 && <HostGoals {...props} options={{}} />}
        {classes && <ClassBar box={classes} blocks={blocks} map={data} />}
        {blocks.map((block) => (
          <Ruler key={block.cidr} block={block} map={data} />
        ))}
        {scene.kind === "cable" && (
          <CableScene
            cable={scene}
            box={box}
            blocks={blocks}
            ranges={data.ranges}
            share={share}
            goals={goals}
            isWon={isWon}
            hasSteps={data.earlier !== undefined}
          />
        )}
      </Svg>
    </div>
  );
}

function describe({ scene, subject, ranges }: AddressMap): string {
  const address = subject?.text ?? "?";
  if (scene.kind === "listener") return addressMapText.describeListener({ address, pod: scene.podAddress });
  if (scene.kind === "classes")
    return addressMapText.describeClasses({ address, classes: scene.trials.map(({ letter }) => letter).join(", ") });
  const hosts = scene.hosts
    .filter(({ name }) => name !== "")
    .map((host) => addressMapText[host.state]({ name: host.name, address: host.address?.text ?? "?" }));
  return [...hosts, ...ranges.map(describeRange)].join(" ");
}
