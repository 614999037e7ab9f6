import { pathsPictureText } from "../../../text/paths-picture.ts";
import type { Road, Sign, Term, TrialsContent } from "./model.ts";

export function labelText({ label, kind }: Road): string {
  if (label === ":*") return pathsPictureText.allPorts();
  return label === "" && kind === "request" ? pathsPictureText.anythingElse() : label;
}

/** Such as `4 lost` or `SERVFAIL`, for which "blocked" would be untrue. */
const SHORT_REPLY = /^(?=.*[a-z])[\w ]{1,9}$/i;

export function outcomeText({ outcome, mustPass, reply = "" }: Road): string {
  if (outcome === "stopped" && mustPass && SHORT_REPLY.test(reply)) return reply;
  return {
    passed: pathsPictureText.getsIn,
    stopped: pathsPictureText.blocked,
    failed: pathsPictureText.noResponse,
    unsent: pathsPictureText.unsent,
    hidden: pathsPictureText.hidden,
  }[outcome]();
}

export function termText({ kind, text }: Term): string {
  if (text !== "" && kind === "verbs") return pathsPictureText.verbs({ verbs: text });
  if (text !== "") return kind === "namespace" ? pathsPictureText.namespace({ name: text }) : text;
  if (kind === "namespace") return pathsPictureText.anyNamespace();
  if (kind === "pods") return pathsPictureText.anyPod();
  return kind === "ports" ? pathsPictureText.allPorts() : pathsPictureText.nothing();
}

export function remarkText({ text = "", remark }: Sign): string {
  if (remark === undefined) return text;
  if (remark === "unselected") return pathsPictureText.unselected({ name: text });
  if (remark === "unconfined") return pathsPictureText.unconfined({ name: text });
  if (remark === "unbound") return pathsPictureText.unbound();
  return remark === "open" ? pathsPictureText.open() : pathsPictureText.closed();
}

export function describe({ trials }: TrialsContent): string {
  const describeRoad = (road: Road): readonly string[] => {
    const { from, to, mustPass, sign } = road;
    const wanted = mustPass ? pathsPictureText.mustPass() : pathsPictureText.mustStop();
    const trial = pathsPictureText.describeTrial({
      from: from.name,
      to: to.name,
      label: labelText(road),
      wanted,
      outcome: outcomeText(road),
    });
    if (sign === undefined) return [trial];
    const rules = sign.rules.map((terms) => terms.map(termText).join(", "));
    return [
      trial,
      pathsPictureText.describe({ name: sign.title, state: [...rules, remarkText(sign)].filter(Boolean).join("; ") }),
    ];
  };
  return trials.flatMap(describeRoad).join(" ");
}
