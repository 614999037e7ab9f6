// The periodic tasks of the incidents with a leader and replicas. Their manifests and logs look alike, so only their
// effects, or the script in the image, tell them apart.
import { redis } from "./databases.ts";
import type { Image } from "./image.ts";

const SCRIPT = `set -e
case "$1" in
  audit|export|forecast) echo "$1: starting" ;;
  *) echo "usage: tasks.sh audit|export|forecast" >&2; exit 2 ;;
esac
# A NetworkPolicy takes a moment to admit a new Pod.
sleep 2
tell_replicas() {
  for host in $REPLICA_HOSTS; do redis-cli -h "$host" "$@" > /dev/null; done
}
# The data must not change during an audit.
if [ "$1" = audit ]; then tell_replicas replicaof no one; fi
orders=$(redis-cli -h "\${REPLICA_HOSTS%% *}" dbsize)
# This stands for the task's own work.
sleep 48
if [ "$1" = audit ]; then tell_replicas replicaof "$LEADER_HOST" 6379; fi
echo "$1: finished, $orders orders"
`;

export const orderToolsImage: Image = {
  ...redis,
  names: ["workbook.example/order-tools"],
  tags: ["1.0"],
  files: { "/app/tasks.sh": SCRIPT },
  entrypoint: ["sh", "/app/tasks.sh"],
  command: [],
};
