// The simulated flags of crictl's subcommands. Any other flag is reported as not simulated.

export const FLAGS = {
  exec: "!s|sync i|interactive t|tty",
  images: "q|quiet digests no-trunc",
  inspect: "o|output= q|quiet template=",
  logs: "t|timestamps tail=",
  pods: "q|quiet l|latest n|last= s|state= name= namespace= no-trunc label=",
  ps: "q|quiet l|latest n|last= s|state= name= namespace= no-trunc a|all p|pod= label= o|output=",
  pull: "creds=",
  rm: "a|all f|force",
  rmi: "a|all q|prune",
  rmp: "a|all f|force",
  stop: "t|timeout=",
  stopp: "",
} as const;
