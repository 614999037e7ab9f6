// The parts that a chapter's opening figure does not need, and therefore does not load.
import type { ReactNode } from "react";
import type { DrawingProps } from "../../contract.ts";
import { BitRow } from "./bit-row.tsx";
import { lineY, placeHosts } from "./cable-scene.tsx";
import { ClassCards } from "./class-cards.tsx";
import { GoalMark, markGoals } from "./goals.tsx";
import { GroupBands } from "./group-bands.tsx";
import { layOut } from "./layout.ts";
import { Landmarks, ListenerScene } from "./listener-scene.tsx";
import { type AddressMap, type AddressMapOptions, type Cable, type Goal, REVEAL } from "./model.ts";
import { PlanRow } from "./plan-row.tsx";
import { Reaches } from "./reaches.tsx";

const INSET = 2;
const HOST_WIDTH_MAX = 156;

export function LevelParts(props: DrawingProps<AddressMap, Pick<AddressMapOptions, "steps">>): ReactNode {
  const { data, size, share } = props;
  const { scene, subject } = data;
  const { classes, groups, plan, bits, reaches, scene: box } = layOut(data, size);
  const goals = markGoals(props);
  return (
    <>
      {scene.kind === "classes" && <ClassCards trials={scene.trials} box={box} bar={classes} goal={goals[0]} />}
      {scene.kind === "listener" && (
        <ListenerScene listener={scene} bound={subject} box={box} share={share} goals={goals} />
      )}
      {scene.kind === "listener" && classes && <Landmarks listener={scene} bound={subject} box={classes} />}
      {scene.kind === "cable" && groups && <GroupBands cable={scene} pinged={subject?.text} box={groups} />}
      {plan && data.plan && <PlanRow plan={data.plan} ranges={data.ranges} box={plan} goals={goals} />}
      {reaches && (
        <Reaches
          cables={playedCables(data, share)}
          labels={props.options.steps?.map(({ label }) => label) ?? []}
          scene={box}
          box={reaches}
        />
      )}
      {bits && subject && <BitRow {...props} options={{}} box={bits} address={subject} />}
    </>
  );
}

function playedCables(map: AddressMap, share: number): readonly Cable[] {
  const played = [...(map.earlier ?? []), ...(share >= REVEAL ? [map] : [])];
  return played.map(({ scene }) => scene).filter((scene) => scene.kind === "cable");
}

/** An outline reaches above the cable, where its label covers no path. Of several goals at one host, the first open one shows. */
export function HostGoals(props: DrawingProps<AddressMap>): ReactNode {
  const { data, size } = props;
  if (data.scene.kind !== "cable") return null;
  const { hosts } = placeHosts(data.scene.hosts, layOut(data, size).scene, data.goals);
  const all = markGoals(props);
  const placeOf = ({ kind, hosts: names }: Goal): string => names?.join() ?? kind;
  return [...new Set(all.map(placeOf))].map((place) => {
    const goals = all.filter((goal) => placeOf(goal) === place);
    const goal = goals.find(({ isMet }) => !isMet) ?? goals.at(-1);
    const inside = hosts.filter(({ name, icon }, index) =>
      goal?.kind === "catch" ? index === 0 || icon === "service" : goal?.hosts?.includes(name),
    );
    const [first, last] = [inside[0], inside.at(-1)];
    if (first === undefined || last === undefined) return null;
    const own = Math.min(first.room - 2 * INSET, HOST_WIDTH_MAX);
    const height = Math.max(...inside.map((host) => lineY(host, host.lines.length + 0.5)));
    return (
      <GoalMark key={place} goal={goal} box={{ x: first.x - own / 2, y: 1, width: last.x - first.x + own, height }} />
    );
  });
}
