// A lab's facts hide places of its picture, each until the learner has seen it.
import type { PictureFact, PicturePlace } from "@workbook/labs";
import type { Sighting } from "../../../runtime/protocol/lab-picture.ts";

/** A "?" in a drawing. */
export interface Cover {
  /** The command that it offers. */
  readonly uncoveredBy: string;
}

/** A fact that holds in the world that is drawn. */
export interface Fact extends Pick<PictureFact, "hides" | "look" | "goal"> {
  readonly id?: string;
  /** Its value, as the cluster prints it. */
  readonly evidence?: string | undefined;
  readonly isShownBy: (sighting: Sighting) => boolean;
}

export interface Sight {
  /** Undefined unless a fact that the learner has yet to see hides this place. */
  readonly coverOf: (place: PicturePlace, name?: string | number) => Cover | undefined;
  /** The facts of this place that the learner has seen. */
  readonly foundAt: (place: PicturePlace, name?: string | number) => readonly Fact[];
  readonly hasFoundAny: boolean;
  readonly unseen: readonly Fact[];
}

/** A lab's hints lead up to this one, which gives the answer. */
const ANSWER_HINT = 3;

export function createSight(facts: readonly Fact[], seen: readonly Sighting[]): Sight {
  const hasAnswer = seen.filter(({ command }) => command === "").length >= ANSWER_HINT;
  const unseen = hasAnswer ? [] : facts.filter(({ isShownBy }) => !seen.some(isShownBy));
  const factsAt: Sight["foundAt"] = (place, name) =>
    facts.filter(({ hides = [] }) => hides.includes(place) || hides.includes(`${place} ${name}`));
  return {
    coverOf: (place, name) => {
      const fact = factsAt(place, name).find((one) => unseen.includes(one));
      return fact && { uncoveredBy: fact.look };
    },
    foundAt: (place, name) => factsAt(place, name).filter((one) => !unseen.includes(one)),
    hasFoundAny: unseen.length < facts.length,
    unseen,
  };
}

export const SEES_ALL: Sight = createSight([], []);

/**
 * Whether a command has read the fact's source, as its `look` does, and printed its value. A value with line breaks can match
 * the first or last line.
 */
export function shows({ command, reads = [], output }: Sighting, { source, look, value, lacks }: PictureFact): boolean {
  if (source === undefined) return false;
  const sources = phrasePattern(source);
  const hasRead = command === look || reads.some((name) => sources.test(name));
  return (
    hasRead && phrasePattern(value).test(`\n${output}\n`) && (lacks === undefined || !phrasePattern(lacks).test(output))
  );
}

/** Matches whole words of any of the phrases, as a table, YAML or JSON prints them: `app=web` also finds `"app": "web"`. */
export function phrasePattern(phrases: string | readonly string[]): RegExp {
  const sources = [phrases].flat().map((phrase) =>
    phrase
      .replaceAll(/[$()+.?[\\\]^{|}]/g, String.raw`\$&`)
      .replaceAll(/[ =:"]+/g, String.raw`[ \t=:"]+`)
      .replaceAll("*", ".*"),
  );
  const edge = String.raw`(?:(?<!\w)|(?!\w))`;
  return new RegExp(`${edge}(?:${sources.join("|")})${edge}`, "i");
}
