import { type ReactNode, useEffectEvent, useLayoutEffect, useRef } from "react";
import { workbenchText } from "../text/workbench.ts";
import { useDark } from "../../ui/use-dark.ts";
import { EDITOR_OPTIONS } from "./monaco-editor.tsx";
import { type MonacoModules, loadMonaco } from "./load-monaco.ts";

interface Props {
  readonly path: string;
  /** The text that was written last. */
  readonly text: string;
  /** The text to begin with, which may have unsaved changes. */
  readonly draft: string;
  readonly onEdit: (text: string) => void;
  readonly onWrite: (text: string) => void;
  /** Receives the text that was written last. */
  readonly onQuit: (text: string) => void;
}

/** The part of monaco-vim that its types leave out. */
interface Vim {
  defineEx(
    name: string,
    prefix: string,
    run: (editor: unknown, command: { readonly argString?: string }) => void,
  ): void;
  map(keys: string, to: string, mode: "normal"): void;
}

/** Resolves to Monaco with Vim's keys. */
export async function loadVimEditor(): Promise<(props: Props) => ReactNode> {
  const loaded = await loadMonaco();
  return (props) => <VimEditor {...props} {...loaded} />;
}

function VimEditor({ monaco, initVimMode, VimMode, ...props }: Props & MonacoModules): ReactNode {
  const container = useRef<HTMLDivElement>(null);
  const status = useRef<HTMLDivElement>(null);
  const isDark = useDark();
  const open = useEffectEvent((element: HTMLElement) => {
    const editor = monaco.editor.create(element, {
      ...EDITOR_OPTIONS,
      value: props.draft,
      language: /\.ya?ml$/.test(props.path) ? "yaml" : "plaintext",
      ariaLabel: props.path,
      tabFocusMode: false,
      tabSize: 2,
      quickSuggestions: false,
      suggestOnTriggerCharacters: false,
      autoClosingBrackets: "never",
      autoClosingQuotes: "never",
      theme: isDark ? "workbook-dark" : "workbook-light",
    });
    editor.onDidChangeModelContent(() => props.onEdit(editor.getValue()));
    const mode = initVimMode(editor, status.current);
    defineCommands(
      (VimMode as unknown as { readonly Vim: Vim }).Vim,
      props,
      () => editor.getValue(),
      () => mode.openNotification(workbenchText.vimUnsaved()),
    );
    editor.focus();
    return () => {
      mode.dispose();
      editor.dispose();
    };
  });
  useLayoutEffect(() => (container.current === null ? undefined : open(container.current)), []);
  return (
    <>
      <div ref={container} className="wb-vim" />
      <div ref={status} className="wb-vim-status" />
    </>
  );
}

/** The dialog is modal, so the commands can be global. */
function defineCommands(vim: Vim, { text, onWrite, onQuit }: Props, read: () => string, refuse: () => void): void {
  let written = text;
  // Vim ends the last line.
  const current = (): string => (read() === text ? text : read().replace(/([^\n])$/, "$1\n"));
  vim.defineEx("write", "w", () => {
    written = current();
    onWrite(written);
  });
  vim.defineEx("wq", "wq", () => onQuit(current()));
  vim.defineEx("xit", "x", () => onQuit(current()));
  vim.defineEx("quit", "q", (_, { argString = "" }) =>
    argString.includes("!") || current() === written ? onQuit(written) : refuse(),
  );
  vim.map("ZZ", ":xit", "normal");
  vim.map("ZQ", ":quit!", "normal");
}
