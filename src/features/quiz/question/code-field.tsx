import type { ComponentProps, KeyboardEvent, ReactNode } from "react";
import { isComposing } from "../../../ui/input-method.ts";

interface Props extends Omit<ComponentProps<"textarea">, "onChange"> {
  readonly value: string;
  readonly onChange: (text: string) => void;
}

/** A field for code, which grows with its text. Enter submits the form, and Shift+Enter adds a line. */
export function CodeField({ onChange, onKeyDown, ...props }: Props): ReactNode {
  const press = (event: KeyboardEvent<HTMLTextAreaElement>): void => {
    if (isComposing(event.nativeEvent)) return;
    onKeyDown?.(event);
    if (event.key !== "Enter" || event.shiftKey) return;
    event.preventDefault();
    event.currentTarget.form?.requestSubmit();
  };
  return (
    <span className="quiz-code" data-text={props.value}>
      <textarea
        {...props}
        autoCapitalize="off"
        autoComplete="off"
        autoCorrect="off"
        spellCheck={false}
        enterKeyHint="go"
        onChange={({ target }) => onChange(target.value)}
        onKeyDown={press}
      />
    </span>
  );
}
