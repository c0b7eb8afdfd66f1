/** The features' plain data in the forms of LSP. Only this file and server.ts know LSP. */
import {
  type CodeAction,
  CodeActionKind,
  type CompletionItem,
  CompletionItemKind,
  type Diagnostic,
  DiagnosticSeverity,
  DiagnosticTag,
  InsertTextFormat,
  InsertTextMode,
  type MarkupContent,
  MarkupKind,
  type TextEdit,
} from 'vscode-languageserver/node';
import type { Completion } from './completion/completion.ts';
import type { Fix, Problem } from './problem.ts';
import type { TextFile } from './text-file.ts';
import { withoutMarkdownLinks } from '../../base/index.ts';

const severities: Readonly<Record<Problem['severity'], DiagnosticSeverity>> = {
  error: DiagnosticSeverity.Error,
  warning: DiagnosticSeverity.Warning,
  information: DiagnosticSeverity.Information,
  faded: DiagnosticSeverity.Hint,
};

const completionKinds: Readonly<Record<Completion['kind'], CompletionItemKind>> = {
  field: CompletionItemKind.Property,
  value: CompletionItemKind.EnumMember,
  name: CompletionItemKind.Reference,
  kind: CompletionItemKind.Class,
  snippet: CompletionItemKind.Snippet,
  function: CompletionItemKind.Function,
};

/** What a diagnostic carries along for its quick fix. An edit without a URI is in the diagnostic's own file. */
interface FixData {
  readonly title: string;
  readonly edits: readonly (TextEdit & { readonly uri: string | undefined })[];
  readonly alternative?: FixData;
}

/** A shared fix is too large for each diagnostic to carry it. This stands for it. */
const sharedFix = 'shared';

/** True if the fix of a diagnostic has to be looked up. */
export const hasSharedFix = ({ data }: Diagnostic): boolean => data === sharedFix;

/** A fix for the file with this URI, as the data of a diagnostic. */
export function toFixData({ title, edits, alternative }: Fix, uri: string, textOf: (uri: string) => TextFile): FixData {
  return {
    title,
    edits: edits.map(({ range, newText, file }) => ({ range: textOf(file ?? uri).rangeAt(range), newText, uri: file })),
    ...(alternative && { alternative: toFixData(alternative, uri, textOf) }),
  };
}

/** A problem of the file with this URI. Its fix may change other files too. */
export function toDiagnostic(problem: Problem, uri: string, textOf: (uri: string) => TextFile): Diagnostic {
  const { range, message, code, severity, fix } = problem;
  const data = fix?.isShared === true ? sharedFix : fix && toFixData(fix, uri, textOf);
  return {
    range: textOf(uri).rangeAt(range),
    message,
    code,
    source: 'drydock',
    severity: severities[severity],
    ...(severity === 'faded' ? { tags: [DiagnosticTag.Unnecessary] } : {}),
    data,
  };
}

/** The fixes that toDiagnostic has put into a diagnostic, the preferred one first. */
export function toQuickFixes(uri: string, diagnostic: Diagnostic): readonly CodeAction[] {
  const fix = diagnostic.data as FixData | undefined;
  if (diagnostic.source !== 'drydock' || fix === undefined) return [];
  const preferred = { ...toQuickFix(uri, diagnostic, fix), isPreferred: true };
  return fix.alternative === undefined ? [preferred] : [preferred, toQuickFix(uri, diagnostic, fix.alternative)];
}

function toQuickFix(uri: string, diagnostic: Diagnostic, fix: FixData): CodeAction {
  const changes: Record<string, TextEdit[]> = {};
  for (const { range, newText, uri: other = uri } of fix.edits) (changes[other] ??= []).push({ range, newText });
  return {
    title: fix.title,
    kind: CodeActionKind.QuickFix,
    diagnostics: [diagnostic],
    edit: { changes },
  };
}

/** A suggestion. Its data says which documentation to load when the user looks at it. */
export function toCompletionItem(item: Completion, file: TextFile): CompletionItem {
  // After a field, the suggestions for its content open at once. With an argument, the command would pass through the
  // extension host, and could open them on a later line, where Enter then inserts a field.
  const suggestsValue = item.kind === 'field' && item.insert.endsWith(' ');
  return {
    label: item.label,
    kind: completionKinds[item.kind],
    detail: item.detail,
    sortText: item.sort,
    filterText: item.label,
    insertTextFormat: InsertTextFormat.Snippet,
    insertTextMode: InsertTextMode.adjustIndentation,
    textEdit: { range: file.rangeAt(item.replace), newText: item.insert },
    data: item.documents,
    ...(item.markdown ? { documentation: toMarkdown(item.markdown) } : {}),
    ...(suggestsValue ? { command: { title: '', command: 'editor.action.triggerSuggest' } } : {}),
  };
}

/** All Markdown of the server goes through here, because a CustomResourceDefinition brings its own descriptions. */
export const toMarkdown = (text: string): MarkupContent => ({
  kind: MarkupKind.Markdown,
  value: withoutMarkdownLinks(text),
});
