/** What a level teaches, in Markdown, as its win says it. */
export interface Rule {
  readonly term?: string | undefined;
  readonly rule: string;
}
