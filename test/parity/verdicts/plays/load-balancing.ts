// The labs on load balancing, with the requests and faults of their checks.
import { isDeepStrictEqual } from "node:util";
import { type Counts, countsOf, sample } from "../traffic.ts";
import { handIn, type Play, settle, setUpOf, sleep, type Trial, urlOf } from "../trial.ts";

export const LOAD_BALANCING_PLAYS: Readonly<Record<string, Play>> = {
  async "load-balancing/nginx-upstream"(trial) {
    await handIn(trial);
    await settle(trial, 4);
    const url = await urlOf(trial, "proxy");
    const replies = [await sample(url, 10)];
    for (const pod of ["large", "small"]) {
      await trial.shell(`kubectl delete pod ${pod} --now`);
      await sleep(2);
      replies.push(await sample(url, 3));
    }
    return { survived: isDeepStrictEqual(replies, [{ large: 8, small: 2 }, { small: 3 }, { sorry: 3 }]), replies };
  },

  async "load-balancing/haproxy-checks"(trial) {
    await handIn(trial);
    await settle(trial, 4);
    const url = await urlOf(trial, "proxy");
    const replies = [await sample(url, 4), await sample(`${url}/api/orders/7`, 1), await sample(`${url}/apiary`, 1)];
    for (const [pod, status] of Object.entries({ "web-2": 200, "web-1": 503 })) {
      await trial.shell(`kubectl delete pod ${pod} --now
        kubectl run ${pod} --image=workbook.example/web-app --env=HTTP_PATHS=/ready=${status}`);
      await settle(trial, 4);
      replies.push(await sample(url, 4));
    }
    const wanted = [{ "web-1": 4 }, { api: 1 }, { "web-1": 1 }, { "web-1": 2, "web-2": 2 }, { "web-2": 4 }];
    return { survived: isDeepStrictEqual(replies, wanted), replies };
  },

  async "load-balancing/one-busy-pod"(trial) {
    const reached = async (): Promise<readonly number[]> => {
      await settle(trial, 5);
      const output = await trial.shell(
        "kubectl exec checkout -- curl -fs --fail-early -m 5 'http://prices/?[1-21]' || true",
      );
      return Object.values(countsOf(output.match(/^prices-.*/gm) ?? []));
    };
    await handIn(trial);
    const before = await reached();
    await trial.shell("kubectl rollout restart deployment/prices; kubectl rollout status deployment/prices");
    const after = await reached();
    const survived = [before, after].every(
      (counts) => counts.length === 3 && counts.reduce((sum, count) => sum + count) === 21,
    );
    return { survived, before, after };
  },

  async "load-balancing/nodeport-pain"(trial) {
    await handIn(trial);
    await settle(trial, 4);
    // Traefik is the Ingress controller. It runs on the node, at a loopback address that no other run has.
    const address = trial.pods()[0]?.status.podIP?.replace("10.", "127.");
    const replies = await trial.shell(`
      timeout 90 traefik --global.checkNewVersion=false --entryPoints.http.address=${address}:80 \
        --providers.kubernetesIngress.ingressClass=workbook --providers.kubernetesIngress.namespaces=${trial.namespace} >traefik.log 2>&1 &
      sleep 20
      for shop in tea coffee cake bread; do curl -sS -m 5 -H "Host: $shop.example" ${address}; done
      kill $!`);
    return { survived: replies === "tea\ncoffee\ncake\nbread", replies };
  },

  async "load-balancing/spread-with-ecmp"(trial) {
    const arrivals = await onHosts(trial, "for _ in {1..200}; do connect office 203.0.113.80 443 || break; done");
    // The tolerance is at least 3.5 standard deviations.
    const isSpread = [50, 50, 100].every(
      (share, index) => Math.abs((arrivals[`lb-${index + 1} 198.51.100.2`] ?? 0) - share) <= 25,
    );
    return { survived: isSpread && Object.keys(arrivals).length === 3, arrivals };
  },

  async "load-balancing/repair-data-center"(trial) {
    const arrivals = await onHosts(
      trial,
      "for n in 1 2; do connect srv-$n 10.1.$((3 - n)).10 22; connect srv-$n 198.51.100.7 443; connect internet 10.1.$n.10 22; done",
    );
    const wanted = { "srv-1 10.1.2.10": 1, "srv-2 10.1.1.10": 1, "internet 203.0.113.2": 2, "failed from internet": 2 };
    return { survived: isDeepStrictEqual(arrivals, wanted), arrivals };
  },
};

/** Runs the set-up, the answer and the connections in new namespaces, and counts the arrivals by host and source. */
async function onHosts(trial: Trial, connections: string): Promise<Counts> {
  trial.write({
    "hosts.sh": `mount -t tmpfs none /run
      ssh() { eval "\${*:2}" >/dev/null; }
      connect() { ip netns exec "$1" nc -nz -w 3 "$2" "$3" || { echo "failed from $1"; false; }; }
      ${setUpOf(trial).replaceAll(/(\S+) nc -lk (\d+)/g, "$1 nc -nvlk $2 2>$1.log")}
      ${trial.pair.submission.commands.join("\n")}
      set +e
      sleep 3; ${connections}; sleep 1
      grep received *.log | sed -E 's/.log:Connection received on ([0-9.]+).*/ \\1/'`,
  });
  return countsOf((await trial.shell("unshare --net --mount --pid --fork --kill-child bash -e hosts.sh")).split("\n"));
}
