// The ENIs through which a packet can leave its node. The one with the sender's address has the sender's color.
import type { ReactNode } from "react";
import { labClusterText } from "../../../text/lab-cluster.ts";
import { centerOf } from "../../../views/geometry.ts";
import { Tint } from "../../kit/shapes/marks.tsx";
import { INK } from "../../kit/shapes/strokes.tsx";
import { Text } from "../../kit/shapes/text.tsx";
import type { PlacedEni } from "./layout.ts";

interface Props {
  readonly enis: readonly PlacedEni[];
  readonly sender: string;
}

export function Enis({ enis, sender }: Props): ReactNode {
  const address = labClusterText.addressOf({ name: sender });
  return enis.map(({ name, box, hasSource = false }) => (
    <Tint key={name} color={0}>
      <g color={hasSource ? undefined : INK.quiet}>
        <rect {...box} rx={5} fill={INK.paper} stroke="currentColor" strokeWidth={hasSource ? 2 : 1.25} />
        <Text
          {...centerOf(box)}
          text={[...(hasSource ? [`ENI ${name}: ${address}`, `${name}: ${address}`] : []), `ENI ${name}`]}
          room={box.width}
        />
      </g>
    </Tint>
  ));
}
