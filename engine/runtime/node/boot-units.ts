// The one-shot units that apply settings at boot. Source: systemd-sysctl.service(8), systemd-modules-load.service(8).
import { joinLines, linesOf, notSimulated, type Printed, say } from "../../posix/tool.ts";
import { modulesAtBoot } from "../installation/modules.ts";
import type { Context } from "../processes/task.ts";

/** The commands that do the work of each unit. */
const COMMANDS: Readonly<Record<string, (context: Context) => readonly (readonly string[])[]>> = {
  "systemd-sysctl": () => [["sysctl", "--system"]],
  "systemd-modules-load": ({ disk }) => modulesAtBoot(disk).map((name) => ["modprobe", name]),
};

export function isBootUnit(name: string): boolean {
  return Object.hasOwn(COMMANDS, name);
}

export function onBootUnit(verb: string, name: string, context: Context): Printed {
  // Such a unit stays active after its work, so starting it does nothing.
  if (verb === "start") return say("");
  if (verb === "is-active") return say("active\n");
  if (verb === "is-enabled") return say("static\n");
  if (!verb.endsWith("restart")) return notSimulated("systemctl", `${verb} ${name}`);
  const errors = (COMMANDS[name]?.(context) ?? []).flatMap((words) => {
    const call = { words, stdin: "", workingDirectory: "/", environment: [] };
    return linesOf(context.programs?.[words[0] ?? ""]?.(call, context).stderr ?? "");
  });
  if (errors.length === 0) return say("");
  const notice = notSimulated("systemctl", `how ${name} reports the following`, { code: 0 });
  return { ...notice, stderr: notice.stderr + joinLines(errors) };
}
