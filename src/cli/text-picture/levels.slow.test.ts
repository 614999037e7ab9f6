import { grade, labOf } from "@workbook/labs";
import { expect, test } from "vitest";
import { pictureOfGrade } from "./picture-of-grade.ts";

function drawn(id: string, commands: readonly string[]): string {
  const lab = labOf(id)!;
  const submission = { files: {}, answers: {}, commands };
  const report = grade(lab, submission);
  const failure = report.findings.find(({ passed }) => !passed);
  return pictureOfGrade({ lab, submission, report }, failure, 80).join("\n");
}

test("a lookup shows its way once, and then the request follows", () => {
  expect(drawn("packet/by-name", ["kubectl exec shop -- curl stock.warehouse"])).toMatchInlineSnapshot(`
    "DNS query · stock.warehouse.default.svc.cluster.local  10.244.0.2 → 10.96.0.10
      shop › worker-1 (rewrites “to” 10.244.1.2) › worker-2 › CoreDNS ✓
    Reply · NXDOMAIN  10.244.1.2 → 10.244.0.2
      CoreDNS › worker-2 › worker-1 (rewrites “from” 10.96.0.10) › shop ✓
    DNS query · stock.warehouse.svc.cluster.local  10.244.0.2 → 10.96.0.10
    Reply · 10.96.0.60  10.244.1.2 → 10.244.0.2
    Request  10.244.0.2 → 10.96.0.60
      shop › worker-1 (rewrites “to” 10.244.1.3) › worker-2 › stock ✓
    Reply  10.244.1.3 → 10.244.0.2
      stock › worker-2 › worker-1 (rewrites “from” 10.96.0.60) › shop ✓"
  `);
});

test("each connection of a trip is listed, up to the one that fails", () => {
  const [tunnel] = labOf("packet/whole-trip")!.solution.commands;
  expect(drawn("packet/whole-trip", [tunnel])).toMatchInlineSnapshot(`
    "Request · Host: shop.example.com  192.0.2.50 → 203.0.113.10
      visitor › load balancer › worker-2 (rewrites “to” 10.244.1.2) › controller ✓
    Reply  10.244.1.2 → 192.0.2.50
      controller › worker-2 (rewrites “from” 203.0.113.10) › visitor ✓
    Request  10.244.1.2 → 10.244.0.2
      controller › worker-2 (wraps 192.168.64.4 → 192.168.64.3) › worker-1 (unwraps)
      › shop ✓
    Reply  10.244.0.2 → 10.244.1.2
      shop › worker-1 (wraps 192.168.64.3 → 192.168.64.4) › worker-2 (unwraps)
      › controller ✓
    Request  10.244.0.2 → 198.51.100.7
      shop › worker-1 › router ✗ not forwarded"
  `);
});
