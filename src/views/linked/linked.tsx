import type { ReactNode } from "react";
import { linkedText } from "../../text/linked.ts";
import type { LinkedObject, LinkedPicture } from "../../worker/explorable/linked/graph.ts";
import { useNames } from "../drawing/names.ts";
import { Badge, NARROW, placeAt, Sheet } from "../drawing/sheet.tsx";
import type { PictureProps } from "../explorable/picture-props.ts";
import { pointAlong } from "../geometry.ts";
import { Backdrop } from "./backdrop.tsx";
import { curveBetween, HEIGHT, isVolume, layOut, linksIn, type Slot } from "./layout.ts";
import { LinkLine } from "./link-line.tsx";
import { colorAt, type LinkedMoment, momentAt, shownAt } from "./moment.ts";
import { Shape, shortName } from "./shapes.tsx";
import "./linked.css";

interface Options {
  /** What to call each command of the run. Without it, the latest command is shown. */
  readonly steps?: readonly { readonly label: string }[];
  /** What to call the images, in order of appearance. */
  readonly builds?: readonly { readonly label: string }[];
  /** The setting that a click on each kind of object chooses. */
  readonly deletes?: readonly { readonly kind: string; readonly control: string; readonly value: unknown }[];
  readonly across?: boolean;
}

type Props = PictureProps<LinkedPicture, Options>;

/** Objects and the links between them. The effect of each command runs down the links, a level at a time. */
export function Linked(props: Props): ReactNode {
  const { data, options, share } = props;
  const moment = momentAt(data.scenes, share);
  return (
    <div>
      <p className="linked-steps">
        {options.steps === undefined ? (
          <samp>{data.commands[moment.command]}</samp>
        ) : (
          options.steps.map(({ label }, index) => (
            <span
              key={label}
              aria-current={index === moment.command}
              style={index > moment.command ? { visibility: "hidden" } : undefined}
            >
              {options.steps?.length === 1 ? null : <b>{index + 1}</b>} {label}
            </span>
          ))
        )}
      </p>
      <Sheet height={HEIGHT}>{(width) => <Graph {...props} moment={moment} width={width} />}</Sheet>
    </div>
  );
}

function Graph(props: Props & { readonly moment: LinkedMoment; readonly width: number }): ReactNode {
  const { data, options, moment, width } = props;
  const isAcross = options.across === true && width >= NARROW;
  const slots = layOut(data.scenes, width, isAcross);
  const objects = data.scenes.at(-1)?.objects ?? [];
  const links = linksIn(data.scenes).flatMap((link) => {
    const from = slots.get(link.from);
    const to = slots.get(link.to);
    const labelHeight = moment.after.get(link.from)?.kind === "PersistentVolumeClaim" ? 1 : 23;
    if (from === undefined || to === undefined) return [];
    return [{ ...link, curve: curveBetween(from, to, isAcross, labelHeight) }];
  });
  // Data travels from each Pod through its claim to a volume that gains some.
  const writes = links.flatMap((lower) => {
    const known = moment.before.get(lower.to)?.contents?.length ?? Infinity;
    const added = moment.after.get(lower.to)?.contents?.slice(known) ?? [];
    const uppers = links.filter(({ from, to }) => to === lower.from && moment.after.get(from)?.status === undefined);
    return added.length === 0 || moment.travel === 1 ? [] : uppers.map((upper) => ({ upper, lower }));
  });
  const namespace = [...shownAt(moment).values()].find(({ kind }) => kind === "Namespace");
  return (
    <>
      <Backdrop objects={objects} namespace={namespace} slots={slots} width={width} isAcross={isAcross} />
      {links.map((link) => (
        <LinkLine
          key={link.from + link.to}
          link={link}
          curve={link.curve}
          moment={moment}
          isAcross={isAcross}
          showsPolicy={options.across === true}
        />
      ))}
      {writes.map(({ upper, lower }) => (
        <circle
          key={upper.from + lower.to}
          className="sheet-solid"
          data-color={colorAt(writersAmong(objects).indexOf(moment.after.get(upper.from)?.name ?? ""))}
          r={8}
          transform={placeAt(pointAlong([upper.curve, lower.curve], moment.travel))}
        />
      ))}
      {[...slots].map(([id, slot]) => (
        <Item key={id} {...props} id={id} slot={slot} />
      ))}
    </>
  );
}

/** The Pod names that also occur as data. Each has a color, which its data shares. */
function writersAmong(objects: readonly LinkedObject[]): readonly string[] {
  const lines = new Set(objects.flatMap(({ contents = [] }) => contents));
  return [...new Set(objects.filter(({ kind, name }) => kind === "Pod" && lines.has(name)).map(({ name }) => name))];
}

function Item(props: Props & { readonly moment: LinkedMoment; readonly id: string; readonly slot: Slot }): ReactNode {
  const { data, options, moment, id, slot, onSet, settings } = props;
  const named = useNames();
  const old = moment.before.get(id);
  const next = moment.after.get(id);
  if (next === undefined || (old === undefined && moment.change === 0)) return null;
  const object = shownAt(moment).get(id) ?? next;
  const { kind, name, status } = object;
  const all = data.scenes.at(-1)?.objects ?? [];
  const writers = writersAmong(all);
  const build = [...new Set(all.flatMap((other) => other.build ?? []))].indexOf(object.build ?? "");
  const ownColor = kind === "Pod" ? colorAt(Math.max(0, writers.indexOf(name))) : "violet";
  const color = build >= 0 ? colorAt(build + 1) : ownColor;
  const history = moment.past.flatMap(({ objects }) => objects.filter((other) => other.id === id));
  const formerTags = [...new Set(history.flatMap(({ contents = [] }) => contents))].filter(
    (tag) => object.contents?.includes(tag) !== true,
  );
  const hasChanged = old?.status !== next.status || old?.contents?.length !== next.contents?.length;
  const isRefilled = hasChanged && isVolume(next) && (next.status === "deleted" || old?.contents?.length === 0);
  const bounce = hasChanged && !isRefilled ? 1 - 0.18 * Math.sin(Math.PI * moment.change) : 1;
  const click = options.deletes?.find((rule) => rule.kind === kind && settings?.[rule.control] !== rule.value);
  const onClick =
    click === undefined || onSet === undefined ? undefined : (): void => onSet(click.control, click.value);
  const corner = { x: slot.rx * 0.85, y: -slot.ry * 0.8 };
  const isNew = data.scenes[0]?.objects.every((other) => other.id !== id) === true;
  const hasLabel = !isVolume(object) && kind !== "PersistentVolumeClaim" && status !== "reused";
  return (
    <g
      transform={placeAt(slot, old === undefined ? moment.change : bounce)}
      className={onClick && "linked-target"}
      onClick={onClick}
    >
      <g
        className={status === "deleted" ? "sheet-ghost" : undefined}
        data-color={isVolume(object) ? undefined : color}
        {...(isVolume(object) ? {} : named(name))}
      >
        <Shape
          object={object}
          slot={slot}
          formerTags={formerTags}
          level={isRefilled ? Math.abs(2 * moment.change - 1) : 1}
          colorOf={(line) => colorAt(writers.indexOf(line))}
        />
        {hasLabel ? (
          <text className={build < 0 ? "sheet-label sheet-code" : "sheet-label"} y={slot.ry + 15}>
            {options.builds?.[build]?.label ?? shortName(name, slot.room - 8)}
          </text>
        ) : null}
      </g>
      <Status object={object} slot={slot} isNew={isNew && build < 0} />
      {status === "deleted" ? <Badge kind="cross" at={corner} /> : null}
      {status === "finalizer" ? <Badge kind="lock" at={corner} scale={1.2} /> : null}
      {status === undefined && onClick !== undefined ? <Badge kind="trash" at={corner} scale={1.15} /> : null}
    </g>
  );
}

function Status({
  object,
  slot,
  isNew,
}: {
  readonly object: LinkedObject;
  readonly slot: Slot;
  readonly isNew: boolean;
}): ReactNode {
  const { status, kind, level } = object;
  const words: Readonly<Record<string, string>> = {
    deleted: isVolume(object) ? linkedText.destroyed() : "",
    orphan: linkedText.orphan(),
    reused: linkedText.reused(),
    none: isNew ? linkedText.created() : "",
  };
  const text = words[status ?? "none"] ?? status;
  const tone = status === "deleted" ? "sheet-bad" : "sheet-wait";
  const className = status === undefined ? undefined : `sheet-label ${tone}`;
  if (text === "") return null;
  if (isVolume(object) || kind === "Image")
    return (
      <text className={className} y={slot.ry + 17}>
        {text}
      </text>
    );
  if (kind === "Pod")
    return (
      <text className={className} y={level === 0 ? -slot.ry - 3 : slot.ry + 32}>
        {text}
      </text>
    );
  const beside = kind === "PersistentVolumeClaim" ? { x: 8, y: -slot.ry - 6 } : { x: slot.rx + 6, y: 12 };
  return (
    <text className={className} {...beside} textAnchor="start">
      {text}
    </text>
  );
}
