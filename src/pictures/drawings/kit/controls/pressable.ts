import type { SVGAttributes } from "react";

/** Makes a part of a drawing a toggle button for the keyboard and for screen readers. The pointer's handlers are the caller's. */
export function pressable(label: string, isPressed: boolean, onPress: () => void): SVGAttributes<SVGGElement> {
  return {
    className: "drawing-control",
    role: "button",
    tabIndex: 0,
    "aria-label": label,
    "aria-pressed": isPressed,
    onKeyDown: (event) => {
      if (event.key !== "Enter" && event.key !== " ") return;
      event.preventDefault();
      onPress();
    },
  };
}
