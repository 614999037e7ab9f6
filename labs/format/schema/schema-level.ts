// `level` in a lab's `lab.yaml` and in its `text/en.yaml`.
import type { Schema } from "./json-schema.ts";
import { byName, choice, exactlyOne, flag, integer, list, mapping, name, number, text } from "./schema-parts.ts";

const LEVELS_MAX = 12;
const LINES_MAX = 1000;

const field = text("A field of the first editable file, as in spec.containers.0.image.");

const begin = mapping("The marked place at which the learner begins.", [], {
  field,
  line: integer("A line of the first editable file.", 1, LINES_MAX),
  prompt: text("The start of a command, which waits at the prompt."),
});

const control = mapping("A drag edits the last number in the field's value.", ["field", "min", "max"], {
  field,
  min: number("The lowest value."),
  max: number("The highest value."),
  step: number("The distance between two values. By default, 1."),
});

const click = mapping("What a click does. <<name>> stands for the clicked part.", [], {
  when: text("A condition on the part, as in isUp == true."),
  command: text("The command that it types."),
  waits: flag("Leaves the command at the prompt."),
  field,
  value: text("The field's new value, as YAML."),
});

export const level: Schema = mapping("The lab's place in a series. It changes no grade.", ["series", "number"], {
  series: name("The series."),
  number: integer("The level's place in it.", 1, LEVELS_MAX),
  finale: flag("Marks an unaided level at the end, whose files wait for Apply."),
  replaces: text("An older field, which is ignored."),
  section: text("The id of the chapter's heading that explains it."),
  begin,
  example: text("A few lines of code that show the new field or command."),
  draws: choice("What the picture of commands draws. By default, the learner's cluster.", ["run", "cluster"]),
  controls: byName("By the name that the picture's options give to a part that can be dragged.", control),
  clicks: byName("By the kind of part.", list("The first that applies.", exactlyOne(["command", "field"], click), 1)),
});

export const levelWords: Schema = mapping("The texts of a level.", ["learned"], {
  learned: text("What the win has shown, in one sentence."),
  cue: text("How to make the move in the page, such as what to drag. The terminal does not show it."),
  controls: byName("By control.", text("Its name for a screen reader.")),
  comments: byName("By name.", text("What follows the # where the example has # <<name>>.")),
});
