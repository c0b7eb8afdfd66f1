import { readFile } from 'node:fs/promises';
import path from 'node:path';

/** The bundle of webview/dashboard/site, which lies beside the lab's own code. */
export function readPageScript(): Promise<Uint8Array> {
  return readFile(path.join(__dirname, 'dashboard-site.js'));
}
