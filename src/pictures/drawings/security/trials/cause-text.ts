import { labPictureText } from "../../../text/lab-picture.ts";

/** Spells out a NetworkPolicy's rule, which arrives as `monitoring, shop/app=web TCP 80`. */
export function ruleText(rule: string): string {
  const ports = /\b(?:TCP|UDP|SCTP|DNS)\b.*/.exec(rule)?.[0];
  const peers = rule === "*" ? "" : rule.slice(0, rule.length - (ports?.length ?? 0)).trim();
  const texts = peers.split(", ").map(peerText);
  return labPictureText.rule({
    peers: texts.reduce((one, other) => labPictureText.either({ one, other })),
    ports: ports ?? labPictureText.allPorts(),
  });
}

function peerText(peer: string): string {
  if (peer === "") return labPictureText.anyPeer();
  if (/^[\d.]+\/\d/.test(peer)) return peer;
  const [namespace, ...labels] = peer.split("/");
  return labels.length === 0
    ? labPictureText.anyPodIn({ namespace })
    : labPictureText.podsIn({ labels: labels.join("/"), namespace });
}
