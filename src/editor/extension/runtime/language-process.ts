import path from 'node:path';
import type { BaseLanguageClient, LanguageClientOptions } from 'vscode-languageclient';

/** Resolves with a client whose language server is a child process. */
export async function createLanguageClient(
  extensionPath: string,
  options: LanguageClientOptions,
): Promise<BaseLanguageClient> {
  // Loaded only if there is YAML, because it is a quarter of the bundle.
  const { LanguageClient, TransportKind } = await import('vscode-languageclient/node');
  const server = { module: path.join(extensionPath, 'dist', 'language-server.js'), transport: TransportKind.ipc };
  return new LanguageClient('drydock', 'Drydock', { run: server, debug: server }, options);
}
