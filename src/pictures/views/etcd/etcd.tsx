import { formatRaftText, type EtcdEntryView, type RaftView } from "@workbook/engine";
import type { ReactNode } from "react";
import { etcdViewText } from "../../text/etcd-view.ts";
import { AsText } from "../as-text.tsx";
import { Empty, Frame } from "../frame.tsx";
import { aside, gap, separator } from "../../../text/join.ts";
import type { LiveControls, ViewProps } from "../view-props.ts";
import { Message, Ring, roleOf } from "./ring.tsx";
import { useSlowMotion } from "./use-slow-motion.ts";
import "./etcd.css";

/** How much later a delayed message arrives: two heartbeats. */
const DELAY_MILLIS = 200;
const ENTRIES_SHOWN = 6;

/** The members of etcd, their logs side by side, and the messages in flight. */
export function Etcd({ data, alt, live }: ViewProps<RaftView>): ReactNode {
  const { moment, isRunning } = useSlowMotion(data);
  const { members } = data;
  if (members.length === 0) return <Empty>{etcdViewText.single()}</Empty>;
  // A crash shows at once, and everything else in slow motion.
  const earlier = members.map(
    (member) => moment?.members.find(({ name, state }) => name === member.name && state === member.state) ?? member,
  );
  const shown = { ...data, members: earlier };
  return (
    <Frame className="raft" alt={alt}>
      <div className="raft-sides">
        <Ring data={shown} moment={moment} isRunning={isRunning} live={live} />
        <div>
          <Logs data={shown} />
          {live === undefined ? null : <Legend behind={moment && data.now - moment.at} />}
          <Messages data={data} live={live} />
        </div>
      </div>
      <AsText summary={etcdViewText.asText()}>
        <ul>
          {members.map((member) => (
            <li key={member.name}>
              {etcdViewText.member({
                name: member.name,
                role: roleOf(member),
                term: member.term,
                committed: member.committed,
                applied: member.applied,
              })}
              {separator("period")}
              {member.timer === undefined ? null : etcdViewText.timer({ left: member.timer.left })}
              <div className="view-code">
                {member.log
                  .map((entry) =>
                    etcdViewText.entry({
                      index: entry.index,
                      term: entry.term,
                      state: entryStateOf(entry),
                      action: formatRaftText(entry.does),
                    }),
                  )
                  .join("\n")}
              </div>
            </li>
          ))}
        </ul>
      </AsText>
    </Frame>
  );
}

function Legend({ behind }: { readonly behind: number | undefined }): ReactNode {
  const kinds = [
    ["ask", etcdViewText.ask()],
    ["yes", etcdViewText.vote()],
    ["entries", etcdViewText.entries()],
    ["ack", etcdViewText.ack()],
  ] as const;
  return (
    <div className="raft-key view-note">
      <p className="view-bar">
        {kinds.map(([kind, label]) => (
          <span key={kind}>
            <Message kind={kind} /> {label}
          </span>
        ))}
      </p>
      <p>{etcdViewText.timers() + gap() + etcdViewText.help()}</p>
      <p className="raft-slow">{behind === undefined ? null : etcdViewText.slow({ behind })}</p>
    </div>
  );
}

function entryStateOf({ isDurable, isCommitted, isApplied }: EtcdEntryView): string {
  if (isApplied) return etcdViewText.applied();
  if (isCommitted) return etcdViewText.committed();
  return isDurable ? etcdViewText.onDisk() : etcdViewText.inMemory();
}

function Logs({ data: { members } }: { readonly data: RaftView }): ReactNode {
  const indexes = [...new Set(members.flatMap(({ log }) => log.map(({ index }) => index)))]
    .toSorted((a, b) => a - b)
    .slice(-ENTRIES_SHOWN);
  return (
    <>
      <table className="raft-logs">
        <thead>
          <tr>
            <th scope="col">{etcdViewText.index()}</th>
            {indexes.map((index) => (
              <th key={index} scope="col">
                {index}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {members.map(({ name, log }) => (
            <tr key={name}>
              <th scope="row">{name}</th>
              {indexes.map((index) => {
                const entry = log.find((candidate) => candidate.index === index);
                if (entry === undefined) return <td key={index} aria-label={etcdViewText.missing()} />;
                return (
                  <td
                    key={index}
                    data-tone={entry.isCommitted ? "good" : "wait"}
                    title={formatRaftText(entry.does) + aside(entryStateOf(entry))}
                  >
                    {entry.term}
                    {entry.isCommitted ? "✓" : ""}
                  </td>
                );
              })}
            </tr>
          ))}
        </tbody>
      </table>
      <p className="view-legend">
        {etcdViewText.cell()} <span data-tone="good">✓ {etcdViewText.committed()}</span>{" "}
        <span data-tone="wait">{etcdViewText.notCommitted()}</span>
      </p>
    </>
  );
}

function Messages({
  data: { inFlight, now },
  live,
}: {
  readonly data: RaftView;
  readonly live: LiveControls | undefined;
}): ReactNode {
  return (
    <div className="raft-flight">
      <p className="view-bar">
        <strong>{inFlight.length === 0 ? etcdViewText.none() : etcdViewText.inFlight()}</strong>
        {live === undefined ? null : (
          <>
            <button type="button" onClick={() => live.seek(live.now - 1)}>
              {etcdViewText.back()}
            </button>
            <button type="button" onClick={live.skip}>
              {etcdViewText.next()}
            </button>
          </>
        )}
      </p>
      <ul>
        {inFlight.map(({ order, from, to, says, term, arrivesAt }) => (
          <li key={order} className="view-bar">
            <span>
              {`${from} → ${to}${separator("colon")}${formatRaftText(says)}`}{" "}
              <span className="view-note">{etcdViewText.arrives({ term, millis: arrivesAt - now })}</span>
            </span>
            {live === undefined ? null : (
              <span className="view-bar">
                <button
                  type="button"
                  aria-label={etcdViewText.dropMessage({ says: formatRaftText(says), from, to })}
                  onClick={() => live.act({ kind: "message", order, fate: "lost" })}
                >
                  {etcdViewText.drop()}
                </button>
                <button
                  type="button"
                  aria-label={etcdViewText.delayMessage({ says: formatRaftText(says), from, to })}
                  onClick={() => live.act({ kind: "message", order, fate: "later", byMillis: DELAY_MILLIS })}
                >
                  {etcdViewText.delay()}
                </button>
              </span>
            )}
          </li>
        ))}
      </ul>
    </div>
  );
}
