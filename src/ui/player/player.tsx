import "./player.css";
import type { ReactNode } from "react";
import { playerText } from "../../text/player.ts";
import { Icon } from "../icon.tsx";
import type { Playback } from "./use-playback.ts";

const TRACK_STEPS = 100;

interface Props {
  readonly playback: Playback;
  /** Further buttons, after the track. */
  readonly children?: ReactNode;
}

/** The play button and the track under a picture. */
export function Player({ playback: { share, isPlaying, seek, toggle }, children }: Props): ReactNode {
  const action = isPlaying ? "pause" : "play";
  const label = playerText[action]();
  return (
    <div className="player">
      <button type="button" className="player-button" aria-label={label} title={label} onClick={toggle}>
        <Icon name={action} />
      </button>
      <input
        type="range"
        className="slider"
        max={TRACK_STEPS}
        aria-label={playerText.position()}
        value={Math.round(share * TRACK_STEPS)}
        style={{ "--share": share } as object}
        onPointerDown={isPlaying ? toggle : undefined}
        onChange={({ target }) => seek(target.valueAsNumber / TRACK_STEPS)}
      />
      {children}
    </div>
  );
}
