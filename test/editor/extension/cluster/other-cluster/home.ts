import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import type { LoginOptions } from '../../../../../src/editor/extension/cluster/other-cluster/login.ts';
import { platform } from '../../../../../src/platform/real/systems/index.ts';
import { temporaryFolder } from '../../../../support/temporary-folder.ts';

/** A context with its own cluster and user. */
export interface Entry {
  readonly cluster: object;
  readonly user: object;
  readonly namespace?: string;
}

export const base64 = (text = '') => Buffer.from(text).toString('base64');

export function kubeconfigOf(entries: Readonly<Record<string, Entry>>): string {
  const all = Object.entries(entries);
  return JSON.stringify({
    clusters: all.map(([name, { cluster }]) => ({ name, cluster })),
    users: all.map(([name, { user }]) => ({ name, user })),
    contexts: all.map(([name, { namespace }]) => ({ name, context: { cluster: name, user: name, namespace } })),
  });
}

/** The home folder of a user who has clusters, with a clock that only the test moves. */
export function createHome(folder = temporaryFolder()) {
  const write = (name: string, text: string) => {
    const file = path.join(folder, name);
    mkdirSync(path.dirname(file), { recursive: true });
    writeFileSync(file, text);
    return file;
  };
  const read = (name: string) => readFileSync(path.join(folder, name), 'utf8');
  const time = { nowMs: 0 };
  const options: LoginOptions = {
    environment: { PATH: process.env['PATH'] },
    homeFolder: folder,
    platform,
    workspaceFolders: [],
    clock: { nowMs: () => time.nowMs },
    signal: new AbortController().signal,
    onPluginText: () => undefined,
  };
  write('runs', '');
  return {
    folder,
    time,
    options,
    write,
    read,
    setContexts: (entries: Readonly<Record<string, Entry>>) => write('.kube/config', kubeconfigOf(entries)),
    /** A user whose plugin prints the status that was last given to `grant`. */
    pluginUser: {
      exec: {
        apiVersion: 'client.authentication.k8s.io/v1',
        command: process.execPath,
        args: [write('plugin.cjs', plugin)],
        interactiveMode: 'Never',
      },
    },
    grant: (status: object) => write('status.json', JSON.stringify({ kind: 'ExecCredential', status })),
    pluginRuns: () => read('runs').length,
  };
}

const plugin = `const fs = require('fs');
fs.appendFileSync('runs', 'x');
console.log(fs.readFileSync('status.json', 'utf8'));`;
