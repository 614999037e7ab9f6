import { translate } from "@docusaurus/Translate";

/** The text of the demonstration player. */
export const words = {
  watch: (): string => translate({ id: "watch.open", message: "Watch the experiment" }),
  watchRow: (): string => translate({ id: "watch.openRow", message: "Watch this case" }),
  watchThis: (): string => translate({ id: "watch.openQuestion", message: "Watch it happen" }),
  ownCluster: (): string => translate({ id: "watch.ownCluster", message: "Back to your cluster" }),
  title: (lab: string): string => translate({ id: "watch.title", message: "Experiment: {lab}" }, { lab }),
  separate: (): string =>
    translate({ id: "watch.separate", message: "This runs in a separate cluster and does not affect your answer." }),
  close: (): string => translate({ id: "watch.close", message: "Close" }),
  run: (number: number, of: number): string =>
    translate({ id: "watch.run", message: "Case {number} of {of}" }, { number, of }),
  play: (): string => translate({ id: "watch.play", message: "Play" }),
  pause: (): string => translate({ id: "watch.pause", message: "Pause" }),
  step: (): string => translate({ id: "watch.step", message: "Step" }),
  finish: (): string => translate({ id: "watch.finish", message: "Skip to the end" }),
  replay: (): string => translate({ id: "watch.replay", message: "Replay" }),
  next: (): string => translate({ id: "watch.next", message: "Next case" }),
  over: (): string => translate({ id: "watch.over", message: "Finished." }),
  transcript: (): string => translate({ id: "watch.transcript", message: "Commands, output and faults" }),
};
