import type { LabWords } from "../../words/words.ts";
import { words as buildLvsNat } from "./build-lvs-nat/words.en.ts";
import { words as lvsModes } from "./lvs-modes/words.en.ts";
import { words as nodeportPain } from "./nodeport-pain/words.en.ts";
import { words as racksAndHops } from "./racks-and-hops/words.en.ts";
import { words as repairLvsDr } from "./repair-lvs-dr/words.en.ts";
import { words as whoDecides } from "./who-decides/words.en.ts";
import { words as bondTwoLinks } from "./bond-two-links/words.en.ts";
import { words as haproxyChecks } from "./haproxy-checks/words.en.ts";
import { words as nginxUpstream } from "./nginx-upstream/words.en.ts";
import { words as repairDataCenter } from "./repair-data-center/words.en.ts";
import { words as spreadWithEcmp } from "./spread-with-ecmp/words.en.ts";

/** The labs of chapter 8 in English. */
export const labWords: Readonly<Record<string, LabWords>> = {
  "load-balancing/racks-and-hops": racksAndHops,
  "load-balancing/who-decides": whoDecides,
  "load-balancing/lvs-modes": lvsModes,
  "load-balancing/build-lvs-nat": buildLvsNat,
  "load-balancing/repair-lvs-dr": repairLvsDr,
  "load-balancing/nodeport-pain": nodeportPain,
  "load-balancing/bond-two-links": bondTwoLinks,
  "load-balancing/haproxy-checks": haproxyChecks,
  "load-balancing/nginx-upstream": nginxUpstream,
  "load-balancing/repair-data-center": repairDataCenter,
  "load-balancing/spread-with-ecmp": spreadWithEcmp,
};
