// Which of the files that a node's conflist needs or produces exist.
import { formatIpv4, parseCidr } from "@workbook/engine";
import type { PictureRun } from "../../contract.ts";
import { outputLinesOf } from "../../reading/commands.ts";
import { type Installation, type NodeFile, PODS_MAX } from "./model.ts";

const CONFLISTS = "/etc/cni/net.d";
const FIELDS = ".name, (.plugins[0] | .type, .ipam.type, .ipam.rangeStart, .ipam.rangeEnd)";

/** The names come from the untouched node, because the learner may have removed its conflist. */
export function readInstallation({ start, world }: PictureRun, node: string): Installation {
  const [conflist = ""] = outputLinesOf(start, `ssh ${node} ls ${CONFLISTS}`);
  const fields = outputLinesOf(start, `ssh ${node} cat ${CONFLISTS}/${conflist} | jq -r '${FIELDS}'`);
  const [network = "", plugin = "", ipam = "", ...range] = fields;
  const [first = 1, last = 0] = range.map((address) => parseCidr(`${address}/32`)?.first);
  const length = Math.min(PODS_MAX, last - first + 1);
  const addresses = Array.from({ length }, (_, index) => formatIpv4(first + index));
  const directory = `/var/lib/cni/networks/${network}`;
  const find = (place: string, names: readonly string[]): readonly NodeFile[] => {
    const present = outputLinesOf(world, `ssh ${node} ls -1 ${place}`);
    return names.map((name) => ({ name, exists: present.includes(name) }));
  };
  return {
    chain: [...find(CONFLISTS, [conflist]), ...find("/opt/cni/bin", [plugin, ipam])],
    directory,
    reservations: find(directory, addresses),
  };
}
