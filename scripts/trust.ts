import { mkdirSync } from 'node:fs';
import path from 'node:path';
import { DatabaseSync } from 'node:sqlite';

/** The key under which VS Code stores the trusted folders: in its own database, or in one of the browser. */
const key = 'content.trust.model.key';

interface TrustInfo {
  readonly uriTrustInfo?: readonly { readonly uri: { readonly path: string }; readonly trusted: boolean }[];
}

/**
 * Adds a folder to the trusted folders of a desktop VS Code. VS Code must not be running with this data. Its database
 * is in `User/globalStorage` of the user data up to version 1.117, then in `sharedStorage` of the shared data.
 */
export function trustFolder(databaseFolder: string, folder: string): void {
  mkdirSync(databaseFolder, { recursive: true });
  const database = new DatabaseSync(path.join(databaseFolder, 'state.vscdb'));
  try {
    database.exec(
      'PRAGMA user_version = 1; CREATE TABLE IF NOT EXISTS ItemTable (key TEXT UNIQUE ON CONFLICT REPLACE, value BLOB)',
    );
    const row = database.prepare('SELECT value FROM ItemTable WHERE key = ?').get(key);
    const info = JSON.parse(String(row?.['value'] ?? '{}')) as TrustInfo;
    const uri = { $mid: 1, scheme: 'file', path: uriPath(folder) };
    const others = (info.uriTrustInfo ?? []).filter((entry) => entry.uri.path !== uri.path);
    database
      .prepare('INSERT INTO ItemTable VALUES (?, ?)')
      .run(key, JSON.stringify({ ...info, uriTrustInfo: [...others, { uri, trusted: true }] }));
  } finally {
    database.close();
  }
}

/**
 * A page that opens a folder as a trusted one, for VS Code in the browser. There the browser stores the trusted folders
 * for the server's address, so only a page from this address can add one. Everybody can read the page, so the login
 * cookie comes in the link's fragment. The page is in `_static/`, and the cookie is only for the editor's own path.
 */
export function trustingPage(folder: string): string {
  const data = JSON.stringify({ key: key, path: uriPath(folder) }).replaceAll('<', '\\u003c');
  return `<!doctype html>
<meta charset="utf-8">
<title>Drydock</title>
<script>
const { key, path } = ${data};
const editor = new URL('..', location).pathname;
if (/^#\\w+$/.test(location.hash))
  document.cookie = 'code-server-session=' + location.hash.slice(1) + '; Path=' + editor + '; SameSite=Strict';
const go = () => location.replace(editor + '?folder=' + encodeURIComponent(path));
const request = indexedDB.open('vscode-web-state-db-global-shared');
request.onupgradeneeded = () => request.result.createObjectStore('ItemTable');
request.onerror = go;
request.onsuccess = () => {
  try {
    const transaction = request.result.transaction('ItemTable', 'readwrite');
    const table = transaction.objectStore('ItemTable');
    const read = table.get(key);
    read.onsuccess = () => {
      const info = JSON.parse(read.result ?? '{}');
      const uri = { $mid: 1, scheme: 'vscode-remote', authority: location.host, path };
      const others = (info.uriTrustInfo ?? []).filter((entry) => entry.uri.path !== path);
      table.put(JSON.stringify({ ...info, uriTrustInfo: [...others, { uri, trusted: true }] }), key);
    };
    transaction.oncomplete = () => { request.result.close(); go(); };
    transaction.onerror = go;
  } catch {
    go(); // VS Code then asks the user
  }
};
</script>
`;
}

/** The path of a folder in a URI, e.g. /c:/Users/kim. */
function uriPath(folder: string): string {
  const slashes = folder.replaceAll('\\', '/');
  return slashes.startsWith('/') ? slashes : `/${slashes[0]?.toLowerCase()}${slashes.slice(1)}`;
}
