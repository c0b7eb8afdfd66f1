import * as vscode from 'vscode';

/** The scheme of read-only texts: descriptions, and both sides of a diff. */
export const textScheme = 'drydock-text';
/** How many texts are kept for open editors. The oldest are removed first. */
const textsMax = 100;

/** Marks the URI of a text about the lab. So its tab is known also after a reload. */
const labFragment = 'lab';

/** The cluster that a text is about. Without `other`, it is the lab. */
interface Subject {
  readonly other?: unknown;
}

/** True for a text about an object of the lab. */
export const isLabText = ({ scheme, fragment }: vscode.Uri): boolean =>
  scheme === textScheme && fragment === labFragment;

/** Read-only documents. Their text is fixed, or made again each time it is read. */
export interface Texts extends vscode.TextDocumentContentProvider {
  /** Makes a document of its own, whose text changes only by `refresh`. about: the session whose object it shows. */
  show(name: string, text: string | (() => string), about?: Subject): vscode.Uri;
  /** Makes a document whose text is made when it is opened or refreshed. */
  showLive(name: string, make: () => Promise<string>, about?: Subject): vscode.Uri;
  refresh(uri: vscode.Uri): void;
}

/** `changed` is the event of the registered provider. It was created with the provider, before this code was loaded. */
export function createTexts(changed: vscode.EventEmitter<vscode.Uri>): Texts {
  const makers = new Map<string, () => Promise<string>>();
  let count = 0;
  const keep = (uri: vscode.Uri, make: () => Promise<string>) => {
    makers.set(uri.toString(), make);
    const oldest = makers.keys().next();
    if (makers.size > textsMax && oldest.done !== true) makers.delete(oldest.value);
    return uri;
  };
  const partsOf = (name: string, about: Subject | undefined) => ({
    scheme: textScheme,
    path: `/${name}`,
    fragment: about !== undefined && about.other === undefined ? labFragment : '',
  });
  return {
    provideTextDocumentContent: async (uri) => (await makers.get(uri.toString())?.()) ?? '',
    show: (name, text, about) =>
      keep(vscode.Uri.from({ ...partsOf(name, about), query: String(++count) }), async () =>
        typeof text === 'string' ? text : text(),
      ),
    showLive(name, make, about) {
      const uri = keep(vscode.Uri.from(partsOf(name, about)), make);
      changed.fire(uri);
      return uri;
    },
    refresh: (uri) => changed.fire(uri),
  };
}

/** Opens a text in a language that wraps lines. Without it, VS Code also draws a warning frame around each Korean word. */
export async function openWrapped(uri: vscode.Uri): Promise<vscode.TextDocument> {
  return vscode.languages.setTextDocumentLanguage(await vscode.workspace.openTextDocument(uri), 'drydock-log');
}
