// Runs one reconciliation of a node's network agent. That happens when its container starts, when flanneld starts on
// another node (instead of a Node watch), and in ipamd's loop while Pods change.
import type { Effect, Millis, Moment, Outcome } from "../../../foundations/kernel/process.ts";
import { values } from "../../../foundations/kernel/sorted-map.ts";
import { settleContainer } from "../../container-runtime/lifecycle.ts";
import { commandLineOf } from "../../container-runtime/main-process.ts";
import { inContainer } from "../../container-runtime/run.ts";
import { packetTools } from "../../os/network-tools/tools.ts";
import { emitProblem } from "../../os/processes/output.ts";
import { exited } from "../../os/processes/task.ts";
import { type RuntimeState, withLog } from "../../state.ts";
import { editNotices } from "../../os/connections/network-access.ts";
import { AGENT_TURN, type AgentState } from "./agent-state.ts";
import { withoutEditsOf } from "./installed.ts";

const AGENTS = { flanneld: "flanneld", "aws-k8s-agent": "ipamd" } as const;

export function runAgent(state: RuntimeState, moment: Moment): Outcome<RuntimeState> {
  const container = values(state.containers).findLast(
    ({ main }) => main?.kind === "server" && main.program.name in AGENTS,
  );
  const main = container?.main;
  if (container === undefined || main?.kind !== "server") return { state, effects: [] };
  const { now } = moment;
  const isFirst = state.agent?.container !== container.view.id;
  const space = packetTools.currentFabric(state, now).spaces[state.settings.node.name];
  const run = packetTools[AGENTS[main.program.name as keyof typeof AGENTS]];
  let agent: AgentState | undefined;
  const result = inContainer(state, container, now, (context) => {
    const report = space && run({ state, context, args: commandLineOf(container).slice(1), space, isFirst });
    if (report === undefined || "fatal" in report) {
      emitProblem(context, `${report?.fatal ?? ""}\n`);
      return exited(main.pid, 1);
    }
    agent = { ...report.agent, container: container.view.id };
    const paths = report.metrics === undefined ? {} : { "/metrics": { status: 200, body: report.metrics } };
    return { ...main, program: { ...main.program, paths } };
  });
  const settled = settleContainer(
    result.state,
    withLog({ ...result.container, main: result.task }, result.context.log),
    moment,
  );
  if (agent === undefined || JSON.stringify(agent) === JSON.stringify(state.agent)) return settled;
  const changed = withAgent(settled.state, agent, isFirst);
  return {
    state: changed.state,
    effects: [...settled.effects, ...changed.effects, ...scheduleAgentRun(changed.state, now)],
  };
}

function withAgent(state: RuntimeState, agent: AgentState, isFirst: boolean): Outcome<RuntimeState> {
  const { networks, settings } = state;
  const restored =
    isFirst && networks ? { networks: withoutEditsOf(networks, settings.node.name, agent.installed) } : {};
  const notices = editNotices(state);
  const peerWakeUps =
    isFirst && agent.flannel ? notices.map((notice) => ({ ...notice, message: { kind: AGENT_TURN } })) : [];
  return { state: { ...state, agent, ...restored }, effects: [...notices, ...peerWakeUps] };
}

/** Source: amazon-vpc-cni-k8s, ipPoolMonitorInterval. */
const POOL_MONITOR_INTERVAL_MILLIS: Millis = 5000;

/** Schedules ipamd's next pool check at the next tick of its loop. */
export function scheduleAgentRun({ agent }: RuntimeState, now: Millis): readonly Effect[] {
  return agent?.pool === undefined
    ? []
    : [
        {
          kind: "wake",
          key: AGENT_TURN,
          at: now - (now % POOL_MONITOR_INTERVAL_MILLIS) + POOL_MONITOR_INTERVAL_MILLIS,
        },
      ];
}
