import type { Connection } from 'vscode-languageserver/node';
import { mayBeOfChart } from './documents/purpose.ts';
import { formatFile } from './format/format-file.ts';
import { differenceOf } from './problem.ts';
import type { FileParams } from './requests.ts';
import {
  type FormatResult,
  type ManifestFilesParams,
  type OutlineParams,
  type OutlineResult,
  structureRequests,
} from './structure-requests.ts';
import { listSymbols, type SymbolCache } from './symbols.ts';
import type { TextFile } from './text-file.ts';

/**
 * Answers the requests for the outline and Format Document. Call the returned function after files have changed: it
 * tells the extension which of them have manifests, if that is news.
 */
export function serveStructure(
  connection: Pick<Connection, 'onRequest' | 'sendNotification'>,
  files: ReadonlyMap<string, TextFile>,
  hasManifest: (uri: string) => boolean,
): () => void {
  const cache: SymbolCache = {};
  connection.onRequest(
    structureRequests.outline,
    ({ uri, rowsMax }: OutlineParams): OutlineResult => listSymbols(files.get(uri)?.text ?? '', rowsMax, cache),
  );
  connection.onRequest(structureRequests.format, ({ uri }: FileParams): FormatResult => {
    const text = files.get(uri)?.text ?? '';
    const formatted = formatFile(text, mayBeOfChart(uri));
    return formatted === text ? [] : [differenceOf(text, formatted)];
  });
  let announced: string | undefined;
  return () => {
    const uris = [...files.keys()].filter(hasManifest);
    if (uris.join(' ') === announced) return;
    announced = uris.join(' ');
    void connection.sendNotification(structureRequests.manifestFiles, { uris } satisfies ManifestFilesParams);
  };
}
