// Reads the raft drawing, which shows the members of etcd with their copies of one key. A level names that `key`, and
// is drawn at one moment. A figure, or a question without a key, plays the same scene over time.
import type { Reader } from "../../contract.ts";
import { readFigure } from "./figure-reader.ts";
import type { KeyScene } from "./key-model.ts";
import { readKeyScene, showsSuccess } from "./key-reader.ts";
import type { RaftPicture } from "./model.ts";

export const raftReader: Reader<"raft", RaftPicture | KeyScene> = {
  read: (run, options) =>
    options.key === undefined || run.figure !== undefined
      ? readFigure(run, options)
      : readKeyScene(run, options.key, options),
  // A level's data is a `KeyScene`. Only that has goals, so a figure never shows trouble.
  showsTrouble: (content) => "goals" in content && !showsSuccess(content),
  measures: () => [],
};
