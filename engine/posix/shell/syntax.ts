// After POSIX.1-2024, Shell Command Language, 2.3 Token Recognition, 2.6 Word Expansions, 2.10 Shell Grammar. Not modelled: `>|`, `<>`, closing of
// descriptors, `select`, associative arrays, aliases, job control; what the parser meets of them is refused by name.

/** The parts of a word; `isQuoted` parts are not split into fields, and their `*` and `?` are no patterns. */
export type Part =
  | { readonly kind: "text"; readonly text: string; readonly isQuoted: boolean }
  | {
      readonly kind: "variable";
      readonly name: string;
      /** `${#name}` */
      readonly isLength: boolean;
      readonly operation: Operation | undefined;
      /** `${name[subscript]}` of bash: `@`, `*` or an arithmetic expression. */
      readonly subscript?: string;
      readonly isQuoted: boolean;
    }
  | {
      readonly kind: "command";
      readonly source: string;
      readonly isQuoted: boolean;
      /** `<(command)` of bash: the path of a file in which stands what it prints. */
      readonly isFile?: true;
    }
  /** The list in `name=(words)` or `name+=(words)` of bash. */
  | {
      readonly kind: "array";
      readonly name: string;
      readonly words: readonly Word[];
      readonly isAppended: boolean;
      readonly isQuoted: true;
    }
  | { readonly kind: "arithmetic"; readonly text: string; readonly isQuoted: boolean };

/** What a parameter expansion does with its value: `${name:-word}`. */
export interface Operation {
  readonly operator: "-" | ":-" | "=" | ":=" | "+" | ":+" | "?" | ":?" | "#" | "##" | "%" | "%%";
  readonly word: Word;
}

export type Word = readonly Part[];

export interface Redirect {
  readonly descriptor: number;
  /** `<<`: the target is the text of a here-document. */
  readonly operator: ">" | ">>" | "<" | ">&" | "<<";
  readonly target: Word;
}

export interface Assignment {
  readonly name: string;
  readonly value: Word;
}

export type Syntax =
  | {
      readonly kind: "simple";
      readonly assignments: readonly Assignment[];
      readonly words: readonly Word[];
      readonly redirects: readonly Redirect[];
    }
  | { readonly kind: "pipeline"; readonly commands: readonly Syntax[] }
  | { readonly kind: "not"; readonly body: Syntax }
  | { readonly kind: "and" | "or"; readonly left: Syntax; readonly right: Syntax }
  | { readonly kind: "list"; readonly items: readonly Syntax[] }
  | { readonly kind: "background" | "subshell"; readonly body: Syntax }
  | { readonly kind: "if"; readonly branches: readonly Branch[]; readonly otherwise: Syntax | undefined }
  | { readonly kind: "loop"; readonly isUntil: boolean; readonly condition: Syntax; readonly body: Syntax }
  | { readonly kind: "for"; readonly name: string; readonly words: readonly Word[]; readonly body: Syntax }
  | { readonly kind: "case"; readonly word: Word; readonly arms: readonly Arm[] }
  | { readonly kind: "function"; readonly name: string; readonly body: Syntax }
  /** A compound command with redirections of its own: `while read line; do …; done < file`. */
  | { readonly kind: "redirected"; readonly body: Syntax; readonly redirects: readonly Redirect[] };

export interface Branch {
  readonly condition: Syntax;
  readonly body: Syntax;
}

export interface Arm {
  readonly patterns: readonly Word[];
  readonly body: Syntax;
}

export type Token =
  | { readonly kind: "word"; readonly word: Word; readonly plain: string | undefined }
  | { readonly kind: "operator"; readonly text: string }
  | {
      readonly kind: "redirect";
      readonly descriptor: number;
      readonly operator: Redirect["operator"];
      /** The text of a here-document, which stands after the line. */
      readonly document?: Word;
    };

/** A script that does not parse, with the shell's complaint. */
export interface SyntaxProblem {
  readonly problem: string;
}
