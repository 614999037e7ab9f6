import { formatViewText, type PodInside, type PodInsideView } from "@workbook/engine";
import type { ReactNode } from "react";
import { detailViewsText } from "../../text/detail-views.ts";
import { Choice, Empty, Frame } from "../frame.tsx";
import { aside } from "../../../text/join.ts";
import { TONES, type ViewProps } from "../view-props.ts";
import "./pod.css";

/** A column for each container. What they share spans the columns, and what is private does not. */
export function Pod({ data: { choices, pod }, alt, live }: ViewProps<PodInsideView>): ReactNode {
  if (choices.length === 0 && pod === undefined) return <Empty>{detailViewsText.noPod()}</Empty>;
  const name = pod?.name ?? "";
  return (
    <Frame className="inside" alt={alt}>
      <p className="view-bar">
        <span className="view-note">Pod</span>
        {live === undefined ? (
          <strong>{name}</strong>
        ) : (
          <Choice
            label="Pod"
            value={name}
            choices={[...new Set([name, ...choices])]}
            onChoose={(chosen) => live.set({ pod: chosen })}
          />
        )}
        <span className="view-note">{placementOf(pod)}</span>
      </p>
      {pod === undefined ? null : (
        <div className="view-scroll" tabIndex={0} role="group" aria-label={detailViewsText.sharing()}>
          <Table pod={pod} />
        </div>
      )}
    </Frame>
  );
}

function placementOf(pod: PodInside | undefined): string {
  if (pod === undefined) return detailViewsText.absent();
  return pod.node === undefined ? detailViewsText.noNode() : detailViewsText.onNode({ node: pod.node });
}

const OWNERS = { pod: detailViewsText.shared, node: detailViewsText.nodes, container: detailViewsText.private };

function Table({ pod: { containers, sharing, ip, hostname, volumes } }: { readonly pod: PodInside }): ReactNode {
  const row = (label: string, owner: keyof typeof OWNERS, note: string): ReactNode => (
    <tr>
      <th scope="row">{label}</th>
      {(owner === "container" ? containers : containers.slice(0, 1)).map(({ name }) => (
        <td
          key={name}
          colSpan={owner === "container" ? 1 : containers.length}
          data-tone={owner === "container" ? "plain" : "act"}
        >
          <strong>{OWNERS[owner]()}</strong> {note}
        </td>
      ))}
    </tr>
  );
  return (
    <table>
      <thead>
        <tr>
          <th scope="row">{detailViewsText.container()}</th>
          {containers.map(({ name, role, image, state, health, restarts }) => (
            <th key={name} scope="col" data-tone={TONES[health]}>
              {name}
              {role === "app" ? null : <span className="view-note">{aside(detailViewsText[`role.${role}`]())}</span>}
              <small className="view-note">{image}</small>
              <small>
                {restarts === 0
                  ? formatViewText(state)
                  : detailViewsText.restarts({ state: formatViewText(state), restarts })}
              </small>
            </th>
          ))}
        </tr>
      </thead>
      <tbody>
        <tr>
          <th scope="row">{detailViewsText.processes()}</th>
          {containers.map(({ name, processes }) => (
            <td key={name} className="inside-processes">
              {processes.length === 0 ? <span className="view-note">{detailViewsText.none()}</span> : null}
              {processes.map(({ pid, command }) => (
                <div key={pid} title={command}>
                  <strong>PID {pid}</strong> {command.length > 60 ? `${command.slice(0, 59)}…` : command}
                </div>
              ))}
            </td>
          ))}
        </tr>
        {row(detailViewsText.network(), sharing.network, ip === undefined ? "" : detailViewsText.oneNetwork({ ip }))}
        {row(detailViewsText.uts(), sharing.network, detailViewsText.hostname({ hostname }))}
        {row(detailViewsText.ipc(), sharing.ipc, "")}
        {row(detailViewsText.pid(), sharing.pid, sharing.pid === "pod" ? detailViewsText.pause() : "")}
        {row(detailViewsText.mount(), "container", "")}
        <Volumes volumes={volumes} containers={containers} />
      </tbody>
    </table>
  );
}

function Volumes({ volumes, containers }: Pick<PodInside, "volumes" | "containers">): ReactNode {
  return volumes.map(({ name, type }) => (
    <tr key={name}>
      <th scope="row">
        {detailViewsText.volume({ name })} <small>{type}</small>
      </th>
      {containers.map((container) => {
        const paths = container.mounts
          .filter(({ volume }) => volume === name)
          .map(({ path, isReadOnly }) => (isReadOnly ? detailViewsText.readOnly({ path }) : path));
        const users = containers.filter(({ mounts }) => mounts.some(({ volume }) => volume === name)).length;
        const tone = users > 1 ? "act" : "plain";
        return (
          <td
            key={container.name}
            className={paths.length === 0 ? "view-note" : "view-code"}
            data-tone={paths.length === 0 ? undefined : tone}
          >
            {paths.join("\n") || detailViewsText.notMounted()}
          </td>
        );
      })}
    </tr>
  ));
}
