import { type ReactNode, useRef } from "react";
import type { RecordedQuestion } from "../../../runtime/protocol/quiz-run.ts";
import { labText } from "../../../text/lab.ts";
import { quizText } from "../text/quiz.ts";
import { CodeField } from "./code-field.tsx";
import { useCompletion } from "./use-completion.ts";
import type { QuestionJudge } from "./use-judge.ts";

interface Props {
  readonly recorded: RecordedQuestion;
  readonly stem: string;
  readonly stemId: string;
  readonly text: string;
  readonly onChange: (text: string) => void;
  readonly complete: QuestionJudge["complete"];
}

const ADDRESS = /\b\d+(?:\.\d+){3}(?:\/\d+)?/g;
const ADDRESSES_MAX = 6;
const TAB = "Tab";
const SYMBOLS = ["-", "=", "/", "|"];

/** A prompt, in which Tab completes. On a touch screen it has keys for the names and addresses in the question, and for symbols that are slow to reach. */
export function CommandField({
  recorded: { situation, solution = "" },
  stem,
  stemId,
  text,
  onChange,
  complete,
}: Props): ReactNode {
  const field = useRef<HTMLTextAreaElement>(null);
  const completion = useCompletion(field, { text, onChange, complete });
  const names = stem.split("`").filter((part, index) => index % 2 === 1 && /^\S+$/.test(part));
  const program = /^(?:ssh|helm|git|flux)\b/.exec(solution)?.[0] ?? "kubectl";
  const outputs = situation.transcript.flatMap((entry) => (entry.kind === "command" ? entry.output : []));
  const addresses = [...new Set([stem, ...outputs].join(" ").match(ADDRESS))].slice(0, ADDRESSES_MAX);
  const insert = (key: string): void => {
    const input = field.current;
    if (input === null) return;
    input.setRangeText(SYMBOLS.includes(key) ? key : `${key} `, input.selectionStart, input.selectionEnd, "end");
    input.focus();
    onChange(input.value);
  };
  return (
    <>
      <label className="quiz-prompt" htmlFor={`${stemId}-command`}>
        <span aria-hidden="true">$</span>
        <CodeField
          ref={field}
          id={`${stemId}-command`}
          aria-label={labText.command()}
          aria-describedby={stemId}
          placeholder={quizText.typeCommand()}
          value={text}
          onChange={onChange}
          onKeyDown={completion.onKeyDown}
        />
      </label>
      <div aria-live="polite">
        {completion.candidates.length === 0 ? null : (
          <p className="quiz-aside">
            <samp>{completion.candidates.join(" ")}</samp>
          </p>
        )}
      </div>
      <p className="quiz-keys">
        {[...new Set([TAB, program, ...names, ...addresses, ...SYMBOLS])].map((key) => (
          // The field keeps the focus, so that the keyboard stays open.
          <button
            key={key}
            type="button"
            onMouseDown={(event) => event.preventDefault()}
            onClick={() => (key === TAB ? completion.request() : insert(key))}
          >
            {key}
          </button>
        ))}
      </p>
    </>
  );
}
