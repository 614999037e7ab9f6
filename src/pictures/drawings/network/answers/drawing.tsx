// Each name travels to the name server that knows it, and the answer returns to stand below the name.
import type { ReactNode } from "react";
import { placesText } from "../../../text/places.ts";
import { interpolate, type Point } from "../../../views/geometry.ts";
import type { DrawingProps } from "../../contract.ts";
import { NARROW } from "../../kit/canvas/canvas.tsx";
import { Sheet } from "../../kit/canvas/sheet.tsx";
import { during, progress } from "../../kit/layout/motion.ts";
import { Chip, chipWidth } from "../../kit/shapes/chip.tsx";
import { Badge, ResultBadge } from "../../kit/shapes/shapes.tsx";
import { Dot, INK, Label, Wire } from "../../kit/shapes/strokes.tsx";
import { Text } from "../../kit/shapes/text.tsx";
import type { AnswersOptions, AnswersPicture, NameAnswer } from "./reader.ts";

const HEAD = { height: 58, label: 18, note: 37 };
const ROW = { pitch: 92, line: 26, nameLift: 16, answerDrop: 28 };
const WIDE = { nameShare: 0.38, gap: 44 };
const PHONE = { nameShare: 0.35, gap: 14 };
const CHIP_FONT_SIZE = 12;
const BADGE = { radius: 9, room: 24, scale: 0.85 };
/** The parts of a name's share of the run. */
const TIMES = { question: [0.05, 0.5], answer: [0.58, 0.85] } as const;

interface Tray {
  readonly x: number;
  readonly width: number;
}

export function Drawing({ data, options, share }: DrawingProps<AnswersPicture, AnswersOptions>): ReactNode {
  const { asked, answers } = data;
  const height = HEAD.height + answers.length * ROW.pitch;
  const scene = (width: number): ReactNode => {
    const { nameShare, gap } = width < NARROW ? PHONE : WIDE;
    const pitch = (width * (1 - nameShare) + gap - 1) / options.servers.length;
    const trayOf = (index: number): Tray => ({ x: width * nameShare + index * pitch, width: pitch - gap });
    return (
      <>
        <Label x={0} y={HEAD.label} anchor="start" font="bold">
          {placesText.asks({ name: options.pod })}
        </Label>
        {options.servers.map((server, index) =>
          index < asked ? null : <Server key={server.address} {...server} {...trayOf(index)} height={height} />,
        )}
        {answers.map((answer, index) => (
          <g key={answer.name} transform={`translate(0 ${HEAD.height + index * ROW.pitch + ROW.line})`}>
            <Lookup
              answer={answer}
              first={trayOf(asked)}
              next={trayOf(asked + 1)}
              share={progress(share, index / answers.length, (index + 1) / answers.length)}
              isNarrow={width < NARROW}
            />
          </g>
        ))}
      </>
    );
  };
  return <Sheet height={height}>{scene}</Sheet>;
}

type ServerProps = AnswersOptions["servers"][number] & Tray & { readonly height: number };

function Server({ label, note, x, width, height }: ServerProps): ReactNode {
  const column = { x: x + width / 2, room: width };
  return (
    <>
      <rect x={x} y={1} width={width} height={height - 2} rx={10} className="sheet-tray" />
      <Text {...column} y={HEAD.label} font="bold" text={label} />
      <Text {...column} y={HEAD.note} ink={INK.quiet} text={note} />
    </>
  );
}

interface LookupProps {
  readonly answer: NameAnswer;
  /** The server that is asked, and the one that it forwards to. */
  readonly first: Tray;
  readonly next: Tray;
  readonly share: number;
  readonly isNarrow: boolean;
}

function Lookup({ answer, first, next, share, isNarrow }: LookupProps): ReactNode {
  const { name, outcome, isForwarded } = answer;
  const isCutOff = outcome === "timeout" || outcome === "SERVFAIL";
  const last = isForwarded ? next : first;
  const end = isCutOff ? { x: last.x, y: 0 } : middleOf(last);
  const question = { points: [{ x: 1, y: 0 }, end], share: during(share, ...TIMES.question), ink: INK.act };
  const hasPassed = isForwarded && question.share * end.x > middleOf(first).x;
  const arrival = isCutOff ? <Badge kind="cross" {...end} /> : <StoredRecord {...end} address={answer.address} />;
  return (
    <>
      <Name name={name} isNarrow={isNarrow} />
      <Wire {...question} />
      <g fontSize={CHIP_FONT_SIZE}>
        {hasPassed ? <Chip {...middleOf(first)} text={placesText.forwards()} /> : null}
        <Dot {...question} />
        {question.share === 1 ? arrival : null}
        <Reply answer={answer} source={isCutOff ? middleOf(first) : end} travel={during(share, ...TIMES.answer)} />
      </g>
    </>
  );
}

function middleOf({ x, width }: Tray): Point {
  return { x: x + width / 2, y: 0 };
}

function StoredRecord({ address, ...at }: Point & Pick<NameAnswer, "address">): ReactNode {
  return <Chip {...at} text={address ?? placesText.noRecord()} tone={address === undefined ? "quiet" : "dark"} />;
}

interface ReplyProps {
  readonly answer: NameAnswer;
  readonly source: Point;
  readonly travel: number;
}

/** A timeout comes from no server, so it appears in place. */
function Reply({ answer: { outcome, address }, source, travel }: ReplyProps): ReactNode {
  const isTimeout = outcome === "timeout";
  const isFound = address !== undefined;
  const text = address ?? (isTimeout ? placesText.timeout() : outcome);
  const rest = { x: BADGE.room + chipWidth(text) / 2, y: ROW.answerDrop - BADGE.radius };
  return travel === 0 ? null : (
    <>
      <Chip {...(isTimeout ? rest : interpolate(source, rest, travel))} text={text} tone={isFound ? "good" : "bad"} />
      {travel === 1 && <ResultBadge x={BADGE.radius} y={rest.y} isGood={isFound} scale={BADGE.scale} />}
    </>
  );
}

/** The last two labels, which select the zone, stand out. On a phone they have a line of their own. */
function Name({ name, isNarrow }: { readonly name: string; readonly isNarrow: boolean }): ReactNode {
  const labels = name.split(".");
  const host = `${labels.slice(0, -2).join(".")}.`;
  const zone = <tspan fontWeight={700}>{labels.slice(-2).join(".")}</tspan>;
  const line = { x: 0, anchor: "start", font: "code" } as const;
  return (
    <>
      <Label {...line} y={-ROW.nameLift}>
        {isNarrow ? null : host}
        {zone}
      </Label>
      {isNarrow ? (
        <Label {...line} y={-2 * ROW.nameLift}>
          {host}
        </Label>
      ) : null}
    </>
  );
}
