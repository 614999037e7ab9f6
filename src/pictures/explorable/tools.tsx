import type { ReactNode } from "react";
import { playerText } from "../../text/player.ts";
import { Icon } from "../../ui/icon.tsx";
import { exploreText } from "../text/explore.ts";
import type { DriverProps } from "./use-driver.ts";

function Tool({
  name,
  onClick,
}: {
  readonly name: "play" | "pause" | "restart";
  readonly onClick: () => void;
}): ReactNode {
  const label = name === "restart" ? exploreText.restart() : playerText[name]();
  return (
    <button type="button" className="explore-tool" aria-label={label} title={label} onClick={onClick}>
      <Icon name={name} />
    </button>
  );
}

export function PlayButton({ driver, state: { isPlaying } }: DriverProps): ReactNode {
  return <Tool name={isPlaying ? "pause" : "play"} onClick={() => driver.play(!isPlaying)} />;
}

export function RestartButton({ driver }: DriverProps): ReactNode {
  return <Tool name="restart" onClick={() => driver.restart()} />;
}
