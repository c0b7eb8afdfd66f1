import { chmodSync, mkdirSync, renameSync, rmSync, symlinkSync, utimesSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { describe, expect, it, onTestFinished } from 'vitest';
import { system } from '../../../src/platform/real/systems/index.ts';
import { watchTree } from '../../../src/platform/real/watch-tree.ts';
import { InputWatcher } from '../../../src/project/run/command/input-watcher.ts';
import { createNodeFiles } from '../../../src/tools/shared/node/files.ts';
import { needsLinux } from '../../support/needs.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

const inputs = ['api', 'k8s/base/api.yaml', 'k8s/missing/values.yaml', 'last'];

function setUp(watchesTrees: boolean) {
  const root = temporaryFolder();
  const at = (name: string) => path.join(root, name);
  const write = (name: string, text = 'text') => {
    mkdirSync(path.dirname(at(name)), { recursive: true });
    writeFileSync(at(name), text);
  };
  for (const name of ['api/src/app.js', 'api/node_modules/a/b/c.js', 'api/.git/HEAD', 'k8s/base/api.yaml', 'last'])
    write(name);
  write('api/.dockerignore', 'logs\n*.md\n!logs/kept');
  write('api/logs/old');

  const asked = new Set<string>();
  const changed = new Set<string>();
  const nameOf = (place: string) => path.relative(root, place).replaceAll(path.sep, '/');
  const watcher = new InputWatcher(
    {
      files: createNodeFiles(root),
      watchTree: async (folder, listener) =>
        watchTree(
          folder,
          { ...listener, matters: (each) => !!asked.add(nameOf(each)) && listener.matters(each) },
          watchesTrees,
        ),
    },
    { onChange: (place) => void changed.add(nameOf(place)), onError: (error) => expect.unreachable(String(error)) },
  );
  onTestFinished(() => watcher.dispose());

  /** What `change` is reported as. Events come in order, so all have come when that of the file `last` has. */
  const changesOf = async (change: () => void): Promise<readonly string[]> => {
    changed.clear();
    change();
    write('last');
    await expect.poll(() => changed.has('last'), { interval: 5 }).toBe(true);
    return [...changed].filter((name) => name !== 'last').sort();
  };
  const watch = async (names = inputs, readMs = Number.POSITIVE_INFINITY) => {
    await watcher.watch(root, names.map(at), readMs);
    const found = [...changed];
    await changesOf(() => undefined); // macOS also tells of the moments before
    return found;
  };
  return { at, write, asked, watch, changesOf };
}

describe('the inputs of a run', () => {
  it('are seen when an editor saves them by renaming, again and again', async () => {
    const { at, write, watch, changesOf } = setUp(system.watchesTrees);
    await watch();
    for (const name of ['k8s/base/api.yaml', 'k8s/base/api.yaml', 'api/src/app.js', 'api/src/app.js']) {
      const save = () => {
        write(`${name}___jb_tmp___`);
        renameSync(at(`${name}___jb_tmp___`), at(name));
      };
      expect(await changesOf(save)).toEqual([name]);
    }
  });

  it('are seen in new and replaced folders', async () => {
    const { at, write, watch, changesOf } = setUp(system.watchesTrees);
    await watch();
    expect(await changesOf(() => write('api/new/deep/a.js'))).toContain('api/new');
    expect(await changesOf(() => write('api/new/deep/a.js'))).toEqual(['api/new/deep/a.js']);
    expect(await changesOf(() => write('k8s/missing/values.yaml'))).toContain('k8s/missing');
    expect(await changesOf(() => rmSync(at('k8s'), { recursive: true }))).toContain('k8s');
    await changesOf(() => write('k8s/base/api.yaml'));
    expect(await changesOf(() => write('k8s/base/api.yaml'))).toEqual(['k8s/base/api.yaml']);
  });

  // Node.js imitates a recursive watch on Linux, so the way of Windows and macOS runs here too.
  it.each([...new Set([system.watchesTrees, true])])('leave out what no build sends (%s)', async (watchesTrees) => {
    const { write, watch, changesOf } = setUp(watchesTrees);
    await watch();
    const others = ['api/.git/HEAD', 'api/node_modules/a/b/c.js', 'api/logs/old', 'api/a.md', 'api/src/.app.js.swp'];
    const change = () => {
      for (const name of [...others, 'k8s/base/other.yaml', 'api/logs/kept', 'api/src/app.js']) write(name);
    };
    await expect.poll(() => changesOf(change)).toEqual(['api/logs/kept', 'api/src/app.js']);
  });

  it('are not changed by a file manager, or by chmod unless it sets x', needsLinux, async () => {
    const { at, write, watch, changesOf } = setUp(false);
    await watch();
    expect(await changesOf(() => chmodSync(at('api/src/app.js'), 0o600))).toEqual([]);
    expect(await changesOf(() => write('api/src/.DS_Store'))).toEqual([]);
    expect(await changesOf(() => chmodSync(at('api/src/app.js'), 0o700))).toEqual(['api/src/app.js']);
  });

  it('cost no watch below node_modules, and follow a changed .dockerignore', async () => {
    const { write, asked, watch, changesOf } = setUp(false);
    await watch();
    expect([...asked].filter((name) => name.includes('node_modules'))).toEqual(['api/node_modules']);
    expect(await changesOf(() => write('api/.dockerignore', '*'))).toEqual(['api/.dockerignore']);
    await watch();
    expect(await changesOf(() => write('api/src/app.js'))).toEqual([]);
  });

  it('are not changed by an earlier save of other files', async () => {
    const { at, watch } = setUp(system.watchesTrees);
    const readMs = Date.now() + 60_000;
    const later = new Date(readMs + 1000);
    utimesSync(at('api/logs/old'), later, later);
    utimesSync(at('k8s/base/api.yaml'), later, later);
    expect(await watch(['api', 'last'], readMs)).toEqual([]);
  });

  it('count as changed if they were saved before the first run had named them', async () => {
    const { at, watch } = setUp(system.watchesTrees);
    const readMs = Date.now() + 60_000;
    utimesSync(at('api/src/app.js'), new Date(readMs + 1000), new Date(readMs + 1000));
    expect(await watch(inputs, readMs)).toEqual(['api/src/app.js']);
  });

  it('are watched where a link leads', async () => {
    const { at, watch, changesOf } = setUp(system.watchesTrees);
    const outside = temporaryFolder();
    symlinkSync(outside, at('shared'), 'junction');
    await watch(['shared/base.yaml', 'last']);
    const change = () => writeFileSync(path.join(outside, 'base.yaml'), '');
    await expect.poll(() => changesOf(change)).toEqual([`../${path.basename(outside)}/base.yaml`]);
  });
});
