// Prometheus' own grammar of PromQL, which its web interface uses. The package is held at 0.315, because 0.317 accepts
// queries that the recorded Prometheus refuses, such as a name with a dot.
import { parser } from "@prometheus-io/lezer-promql";

export interface Syntax {
  /** The name of a rule in the package's promql.grammar. */
  readonly name: string;
  readonly from: number;
  readonly to: number;
  readonly text: string;
  readonly children: readonly Syntax[];
}

type LezerNode = ReturnType<typeof parser.parse>["topNode"];

const strictParser = parser.configure({ strict: true });

/** The syntax tree of a query, or the offset at which the grammar cannot go on. */
export function syntaxOf(query: string): Syntax | number {
  try {
    return convert(strictParser.parse(query).topNode, query);
  } catch (caught) {
    if (!(caught instanceof SyntaxError)) throw caught;
    return Number(/\d+/.exec(caught.message)?.[0] ?? 0);
  }
}

function convert(node: LezerNode, query: string): Syntax {
  const children: Syntax[] = [];
  for (let child = node.firstChild; child !== null; child = child.nextSibling)
    if (child.name !== "LineComment") children.push(convert(child, query));
  return { name: node.name, from: node.from, to: node.to, text: query.slice(node.from, node.to), children };
}
