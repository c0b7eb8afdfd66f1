import * as vscode from 'vscode';
import type { Disposable } from '../../../../base/index.ts';
import {
  type FileParams,
  type FormatResult,
  type ManifestFilesParams,
  type OutlineParams,
  type OutlineResult,
  structureRequests,
} from '../../../language/index.ts';
import { onSettingChange, readSettings } from '../../settings.ts';
import { watchOtherFormatters } from './other-formatters.ts';

/** The outline and Format Document. */
export interface StructureProviders extends Disposable {
  /** Offers both for these files, and for no others. */
  setFiles(params: ManifestFilesParams): void;
}

/** The extension host converts each row after each edit. A longer outline loses its deepest levels. */
const rowsMax = 10_000;

/**
 * Registers the providers for each file on its own, while `drydock.editorHelp` is on. With a selector for all YAML,
 * VS Code would ask which formatter to use in a Compose file or a workflow too.
 */
export function createStructureProviders(
  request: <Result>(method: string, params: FileParams | OutlineParams) => Promise<Result>,
): StructureProviders {
  const provider: vscode.DocumentSymbolProvider & vscode.DocumentFormattingEditProvider = {
    async provideDocumentSymbols(document, token) {
      const outline = await request<OutlineResult>(structureRequests.outline, {
        uri: document.uri.toString(),
        rowsMax,
      });
      return token.isCancellationRequested ? undefined : toSymbols(outline, document);
    },
    async provideDocumentFormattingEdits(document) {
      if (others.areAsked(document)) return [];
      const { version } = document;
      const edits = await request<FormatResult>(structureRequests.format, { uri: document.uri.toString() });
      if (document.version !== version) return [];
      return edits.map(({ range, newText }) => new vscode.TextEdit(rangeIn(document, range.start, range.end), newText));
    },
  };
  const outlines = new Map<string, Disposable>();
  const formatters = new Map<string, Disposable>();
  let files: readonly string[] = [];
  const update = (): void => {
    const wanted = readSettings().editorHelp ? files : [];
    registerOnly(wanted, outlines, (selector) =>
      vscode.languages.registerDocumentSymbolProvider(selector, provider, { label: 'Drydock' }),
    );
    const formatted = wanted.filter((uri) => !others.conflict(vscode.Uri.parse(uri)));
    registerOnly(formatted, formatters, (selector) =>
      vscode.languages.registerDocumentFormattingEditProvider(selector, provider),
    );
  };
  const others = watchOtherFormatters((uri) => formatters.has(uri.toString()), update);
  const setFiles = ({ uris }: ManifestFilesParams): void => {
    files = uris;
    update();
  };
  const listener = onSettingChange('editorHelp', update);
  return {
    setFiles,
    dispose() {
      listener.dispose();
      others.dispose();
      setFiles({ uris: [] });
    },
  };
}

function registerOnly(
  uris: readonly string[],
  registered: Map<string, Disposable>,
  register: (selector: vscode.DocumentFilter) => Disposable,
): void {
  const wanted = new Set(uris);
  for (const [uri, registration] of registered) {
    if (wanted.delete(uri)) continue;
    registration.dispose();
    registered.delete(uri);
  }
  for (const uri of wanted) registered.set(uri, register(selectorOfFile(vscode.Uri.parse(uri))));
}

/** A glob has no escape character, so `?` stands for its special characters. */
const selectorOfFile = ({ scheme, fsPath }: vscode.Uri): vscode.DocumentFilter => ({
  scheme,
  pattern: fsPath.replaceAll('\\', '/').replace(/[*[\]{}]/g, '?'),
});

function toSymbols(outline: OutlineResult, document: vscode.TextDocument): vscode.DocumentSymbol[] {
  const { SymbolKind } = vscode;
  const kinds = { manifest: SymbolKind.Class, map: SymbolKind.Object, list: SymbolKind.Array, value: SymbolKind.Field };
  const roots: vscode.DocumentSymbol[] = [];
  const levels = [roots];
  for (const { offset, rows } of outline)
    for (const [depth, kind, name, detail, start, nameEnd, end] of rows) {
      const range = rangeIn(document, offset + start, offset + end);
      const symbol = new vscode.DocumentSymbol(
        name,
        detail,
        kinds[kind],
        range,
        rangeIn(document, offset + start, offset + nameEnd),
      );
      levels[depth]?.push(symbol);
      levels[depth + 1] = symbol.children;
    }
  return roots;
}

const rangeIn = (document: vscode.TextDocument, start: number, end: number): vscode.Range =>
  new vscode.Range(document.positionAt(start), document.positionAt(end));
