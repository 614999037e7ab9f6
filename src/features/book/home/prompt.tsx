import { type KeyboardEvent, type ReactNode, useLayoutEffect, useRef, useState } from "react";
import type { Action, ShownCommand } from "../../../runtime/protocol/explorable.ts";
import { homeText } from "../../../text/home.ts";
import { useIsHydrated } from "../../../ui/loading/use-is-hydrated.ts";
import { isComposing } from "../../../ui/input-method.ts";

const SUGGESTIONS = [
  [homeText.listPods, "kubectl get pods"],
  [homeText.scaleUp, "kubectl scale deployment web --replicas=9"],
  [homeText.rollOut, "kubectl set image deployment/web web=workbook.example/web-app:2.0"],
] as const;

const EDITORS = /(?:^|[;&|]\s*)(?:sudo\s+)?(?:vim?|nano|(?:k|kubectl)\s+edit)\b/;

interface Props {
  readonly commands: readonly ShownCommand[];
  /** Whether the visitor has interacted. Until then, screen readers announce no output. */
  readonly hasActed: boolean;
  readonly prompt?: string | undefined;
  readonly onAct: (action: Action) => void;
}

/** A plain terminal for the simulated shell, with a history and Ctrl-C. */
export function Prompt({ commands, prompt = "$", hasActed, onAct }: Props): ReactNode {
  const isLive = useIsHydrated();
  const [text, setText] = useState("");
  const [historyOffset, setHistoryOffset] = useState(0);
  const [cleared, setCleared] = useState<ShownCommand>();
  const [hasNoEditor, setNoEditor] = useState(false);
  const last = commands.at(-1);
  const isRunning = last !== undefined && last.exitCode === undefined && last.output !== "";
  const enter = (line: string): void => {
    setText("");
    setHistoryOffset(0);
    setNoEditor(EDITORS.test(line));
    if (line === "clear") setCleared(last);
    else if (line !== "" && !EDITORS.test(line)) onAct({ kind: "type", line });
  };
  const onKeyDown = (event: KeyboardEvent<HTMLInputElement>): void => {
    const { key, ctrlKey, currentTarget, nativeEvent } = event;
    if (key === "Enter" && !isComposing(nativeEvent)) enter(text.trim());
    if (key === "c" && ctrlKey && currentTarget.selectionStart === currentTarget.selectionEnd) {
      setText("");
      onAct({ kind: "interrupt" });
    }
    if (key !== "ArrowUp" && key !== "ArrowDown") return;
    event.preventDefault();
    const steps = Math.max(0, Math.min(commands.length, historyOffset + (key === "ArrowUp" ? 1 : -1)));
    setHistoryOffset(steps);
    setText(commands[commands.length - steps]?.line ?? "");
  };
  const first = commands.findIndex(({ number, line }) => number === cleared?.number && line === cleared.line) + 1;
  return (
    <div className="demo-terminal">
      <Screen commands={commands.slice(first)} hasActed={hasActed} hasNoEditor={hasNoEditor} />
      <label>
        <span aria-hidden="true">{prompt.trim()}</span>
        <input
          value={text}
          onKeyDown={onKeyDown}
          autoCapitalize={"off"}
          autoComplete={"off"}
          autoCorrect={"off"}
          spellCheck={false}
          aria-label={homeText.command()}
          placeholder={homeText.typeHere()}
          enterKeyHint="go"
          disabled={!isLive}
          onChange={({ target }) => setText(target.value)}
        />
      </label>
      <div className="demo-suggestions" role="group" aria-label={homeText.suggestions()}>
        {SUGGESTIONS.map(([label, line]) => (
          <button key={line} type="button" title={line} disabled={!isLive} onClick={() => enter(line)}>
            {label()}
          </button>
        ))}
        {isRunning ? (
          <button type="button" onClick={() => onAct({ kind: "interrupt" })}>
            {homeText.interrupt()}
          </button>
        ) : null}
      </div>
    </div>
  );
}

function Screen({
  commands,
  hasActed,
  hasNoEditor,
}: Omit<Props, "onAct"> & { readonly hasNoEditor: boolean }): ReactNode {
  const screen = useRef<HTMLDivElement>(null);
  const last = commands.at(-1);
  useLayoutEffect(() => {
    screen.current?.scrollTo(0, screen.current.scrollHeight);
  }, [last?.number, last?.output, hasNoEditor]);
  return (
    <div
      ref={screen}
      className="demo-screen"
      role="log"
      aria-label={homeText.output()}
      aria-live={hasActed ? "polite" : "off"}
      tabIndex={0}
    >
      {commands.map(({ number, line, output }) => (
        <div key={number} data-table={/\S {3}/.test(output) ? "" : undefined}>
          <b>$ {line}</b>
          {output.trimEnd()}
        </div>
      ))}
      {hasNoEditor ? <div>{homeText.noEditor()}</div> : null}
    </div>
  );
}
