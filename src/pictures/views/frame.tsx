import type { ReactNode } from "react";
import "./views.css";

interface Props {
  readonly className: string;
  readonly alt: string | undefined;
  readonly children: ReactNode;
}

/** The outermost element of a view that is made of text and tables. */
export function Frame({ className, alt, children }: Props): ReactNode {
  return (
    <div className={`view ${className}`}>
      {alt === undefined ? null : <p className="visually-hidden">{alt}</p>}
      {children}
    </div>
  );
}

/** What a view says while it has nothing to draw. */
export function Empty({ children }: { readonly children: ReactNode }): ReactNode {
  return (
    <div className="view">
      <p className="view-empty">{children}</p>
    </div>
  );
}

interface ChoiceProps {
  readonly label: string;
  readonly value: string;
  readonly choices: readonly string[];
  readonly onChoose: (value: string) => void;
}

export function Choice({ label, value, choices, onChoose }: ChoiceProps): ReactNode {
  return (
    <select aria-label={label} value={value} onChange={({ target }) => onChoose(target.value)}>
      {choices.map((choice) => (
        <option key={choice}>{choice}</option>
      ))}
    </select>
  );
}
