import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { beforeAll, expect, it } from 'vitest';
import { packageVsix } from '../../scripts/package.ts';
import { root } from '../../scripts/root.ts';

beforeAll(async () => void (await packageVsix()));

it.each([
  ['the sample folder: tree, editor, graph, a lesson and problems', ['test/browser/run.ts', 'sample']],
  ['kubectl apply and the editor’s Apply in turns', ['test/browser/run.ts', 'apply']],
  ['the manifests of all summaries, typed key by key', ['test/browser/run.ts', 'typing-summaries']],
  ['the course map and a teacher’s lesson', ['test/browser/run.ts', 'course']],
  ['puzzles, a code, a mock exam and a class, in Korean', ['test/browser/run.ts', 'practice']],
  ['the choice between Node.js and Python', ['test/browser/run.ts', 'ways']],
  ['a lesson’s layout, and the user’s own after it', ['test/browser/run.ts', 'layout']],
  ['the graph in all themes and sizes', ['test/browser/run.ts', 'pictures']],
  ['a chart in the editor', ['test/browser/run.ts', 'chart']],
  ['a workflow', ['test/browser/run.ts', 'workflow']],
  ['the dashboards', ['test/browser/run.ts', 'dashboard']],
  ['the lesson on monitoring', ['test/browser/run.ts', 'monitoring']],
  ['the lab’s terminal, and the system’s shell', ['test/browser/run.ts', 'terminal']],
  ['the terminal’s trust, profiles and setting', ['test/browser/run.ts', 'terminal-profiles']],
  ['commands that read unsaved files', ['test/browser/run.ts', 'unsaved']],
  ['the picture of a file, and the view Objects', ['test/browser/run.ts', 'objects']],
  ['an Application', ['test/browser/run.ts', 'gitops']],
  ['a folder that is not trusted', ['test/browser/run.ts', 'restricted']],
  ['two windows with one lab', ['test/browser/run.ts', 'windows']],
  ['a reload of the window', ['test/browser/run.ts', 'reload']],
  ['another cluster', ['test/browser/run.ts', 'clusters']],
  ['Run on a Real Cluster, in Korean', ['test/browser/run.ts', 'real-cluster']],
  ['the death of the leader during a rollout, and a lost quorum', ['test/browser/run.ts', 'raft']],
  ['an Ingress that is opened from a remote window', ['test/browser/run.ts', 'open-in-browser']],
  ['Check This Computer', ['test/browser/run.ts', 'doctor']],
  ['the extension’s page, and quitting', ['test/browser/run.ts', 'extension-page', 'quit']],
  ['backup and restore', ['test/browser/run.ts', 'backup']],
  ['a pasted manifest, skipped files, and another YAML extension', ['test/browser/run.ts', 'pasted']],
  ['fixes from Why? while the files are closed', ['test/browser/run.ts', 'why-files']],
  ['files as users save them, in the extension host', ['test/extension-host/run.ts', 'the files of a user']],
  ['npm start', ['test/browser/start.ts']],
])(
  'walks through %s',
  async (_, args) => {
    const [code] = await once(spawn(process.execPath, args, { cwd: root, stdio: 'inherit' }), 'exit');
    expect(code).toBe(0);
  },
  1_800_000,
);
