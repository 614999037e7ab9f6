import type { ObjectReference, PodSummary } from "@workbook/engine";
import type { ReactNode } from "react";
import { type Live, TONES, withoutHash } from "../view-props.ts";

interface Props {
  readonly pods: readonly PodSummary[];
  /** The column that they are in. */
  readonly place: string;
  readonly isSmall: boolean;
  readonly marked: ReadonlySet<string | undefined>;
  readonly live: Live | undefined;
}

const SQUARES_MAX = 60;

/** The Pods of one owner on one node. */
export function Pods({ pods, place, isSmall, marked, live }: Props): ReactNode {
  if (pods.length === 0) return <div />;
  if (isSmall) return <Counts pods={pods} place={place} />;
  return (
    <ul className="map-pods" aria-label={`Pods on ${place}`}>
      {pods.map(({ namespace, name, ip, status, ready, health, restarts, trouble }) => (
        <li
          key={`${namespace}/${name}`}
          className="map-pod"
          data-tone={TONES[health]}
          data-troubled={trouble === undefined ? undefined : ""}
          data-marked={marked.has(name) ? "" : undefined}
        >
          <Named object={{ kind: "Pod", namespace, name }} live={live}>
            {withoutHash(name)}
          </Named>
          <span className="map-status">{`${status} ${ready}`}</span>
          {ip === undefined ? null : <span className="view-code">{ip}</span>}
          {restarts === 0 ? null : (
            <span className="map-restarts">{restarts === 1 ? "1 restart" : `${restarts} restarts`}</span>
          )}
          {trouble === undefined ? null : <span className="map-trouble">{trouble}</span>}
        </li>
      ))}
    </ul>
  );
}

/** Many Pods: a count for each status, with a square for each Pod while they fit. */
function Counts({ pods, place }: Pick<Props, "pods" | "place">): ReactNode {
  const labelOf = ({ status, health }: PodSummary): string =>
    health === "ready" ? "Ready" : status === "Running" ? (health === "failing" ? "failing" : "not ready") : status;
  const labels = [...new Set(pods.map(labelOf))].toSorted();
  return (
    <ul className="map-counts" aria-label={`Pods on ${place}`}>
      {labels.map((label) => {
        const own = pods.filter((pod) => labelOf(pod) === label);
        return (
          <li key={label} data-tone={TONES[own[0]?.health ?? "pending"]}>
            {`${own.length} ${label}`}
            <div aria-hidden="true">
              {pods.length > SQUARES_MAX ? (
                <b style={{ width: `${(100 * own.length) / pods.length}%` }} />
              ) : (
                own.map(({ name }) => <i key={name} title={name} />)
              )}
            </div>
          </li>
        );
      })}
    </ul>
  );
}

interface NamedProps {
  readonly object: ObjectReference;
  readonly live: Live | undefined;
  readonly children: string;
}

/** In the workbench, a name is a button that explains the object's state. */
export function Named({ object, live, children }: NamedProps): ReactNode {
  if (live === undefined)
    return (
      <strong className="map-name" title={object.name}>
        {children}
      </strong>
    );
  return (
    <button type="button" className="map-name" title={`${object.name}: Why?`} onClick={() => live.ask(object)}>
      {children}
    </button>
  );
}
