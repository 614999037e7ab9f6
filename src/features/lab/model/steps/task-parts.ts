// Finds the commands in a task's Markdown, so that the page can put a Run button below them.

/** A stretch of a task: either prose, or one block of commands. */
export interface TaskPart {
  readonly markdown: string;
  /** Set if the part can be run. */
  readonly commands?: string;
}

/** A fenced `sh` block. */
const COMMAND_BLOCK = /^(```sh\n[^]*?^```) *$/m;
/** A paragraph that is only inline code, and begins with a known program. The group is that code. */
const COMMAND_PARAGRAPH =
  /\n\n`((?:kubectl|curl|ssh|sh|helm|git|flux|docker|etcdctl|cat|sleep|for) [^`\n]+)`(?=\n\n|\n?$)/g;

/** Splits a task at its commands: each `sh` block, and each paragraph that is only a command. */
export function partsOfTask(task: string): readonly TaskPart[] {
  const withOnlyBlocks = task.replaceAll(COMMAND_PARAGRAPH, "\n\n```sh\n$1\n```");
  // `split` keeps what the pattern's group has matched, so prose and blocks alternate.
  return withOnlyBlocks.split(COMMAND_BLOCK).map((markdown, index) => {
    const isBlock = index % 2 === 1;
    return isBlock ? { markdown, commands: withoutFences(markdown) } : { markdown };
  });
}

function withoutFences(block: string): string {
  return block.split("\n").slice(1, -1).join("\n");
}
