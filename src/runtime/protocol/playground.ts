const PLAYGROUND = "play/";

/** Begins the id of the cluster that a quiz question is about. */
export const QUESTION_PLAYGROUND = "play/quiz/";

/** The id of the cluster in which the commands of a chapter run. */
export function playgroundOf(chapter: string): string {
  return PLAYGROUND + chapter;
}

export function chapterOf(playground: string): string {
  return playground.slice(PLAYGROUND.length);
}

export function isPlayground(lab: string): boolean {
  return lab.startsWith(PLAYGROUND);
}
