import { dialProblem } from "../api/dial-problem.ts";
import type { CommandAnswer, CommandAsk } from "./command.ts";

type Asked = Extract<CommandAsk, { readonly kind: "enter" | "stdin" | "type" | "fetch" | "launch" }>;

const NO_INTERNET =
  "\nnot simulated: the internet. Copy the file from your browser, type kubectl apply -f - <<'EOF', paste it, and end with a line that says EOF";

/** What a world answers to questions about what is outside it. */
export function answerFromInside(question: Asked): CommandAnswer {
  switch (question.kind) {
    case "enter":
    case "type":
      return { kind: "done" };
    case "stdin":
      return { kind: "file", text: "" };
    case "fetch":
      return {
        kind: "unreachable",
        message: dialProblem(question.url) + (/^https?:/i.test(question.url) ? NO_INTERNET : ""),
      };
    case "launch":
      return { kind: "denied", message: "not simulated: an editor or diff program for kubectl in a container" };
  }
}
