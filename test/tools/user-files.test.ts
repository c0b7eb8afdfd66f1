import { type ChildProcess, execFile, spawn } from 'node:child_process';
import { once } from 'node:events';
import path from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { createOrdinaryUser, type OrdinaryUser } from '../ordinary-user.ts';
import { needsLinux } from '../support/needs.ts';

const tools = ['kubectl', 'docker', 'helm', 'etcdctl'];

// The scripts need a POSIX shell, GNU's stat and file modes.
describe('tools that write the files of an ordinary user', { ...needsLinux, timeout: 120_000 }, () => {
  let user: OrdinaryUser;
  let lab: ChildProcess;

  /** Runs a script in a new folder, and returns what it has printed. */
  const run = (terminal: string, script: string) => {
    const cwd = user.makeFolder();
    const functions = tools
      .map((tool) => `${tool}() { "${user.nodePath}" "${user.cliPath}" ${tool} "$@"; }\n`)
      .join('');
    const line = `{ umask 022; ${script}\n} 2>&1`;
    const [program = '', ...args] =
      terminal === 'lab' ? [user.nodePath, user.cliPath, 'shell', '-c', line] : ['sh', '-c', functions + line];
    return new Promise<readonly string[]>((resolve) => {
      execFile(program, args, { ...user.spawnOptions, cwd }, (_, output, errors) =>
        resolve((output + errors).trimEnd().split('\n')),
      );
    });
  };

  beforeAll(async () => {
    user = await createOrdinaryUser(['cli', 'drydock', 'x509', 'yaml', 'shell', 'shell-tools', ...tools]);
    const args = [user.cliPath, 'up', '--nodes', '1', '--no-downloads', '--data-dir', path.join(user.folder, 'lab')];
    const started = spawn(user.nodePath, args, {
      ...user.spawnOptions,
      cwd: user.folder,
      stdio: ['ignore', 'pipe', 'ignore'],
    });
    lab = started;
    await once(started.stdout, 'data');
    await run('system', `docker run --name box busybox sh -c 'mkdir /d; echo new > /d/pack; chmod 444 /d/pack'`);
  }, 120_000);

  afterAll(async () => {
    if (lab.kill()) await once(lab, 'exit');
    user.remove();
  });

  describe.each(['system', 'lab'])("in the %s's terminal", (terminal) => {
    it('replace a read-only file where the original does, and give it the new mode', async () => {
      const script = `mkdir d; for f in d/pack image.tar backup.db; do echo old > $f; chmod 404 $f; done
        docker cp box:/d . && docker save -o image.tar busybox && etcdctl snapshot save backup.db
        cat d/pack; stat -c '%n %a' d/pack image.tar backup.db`;
      expect(await run(terminal, script)).toEqual([
        expect.stringContaining('runs only in the lab'),
        'Snapshot saved at backup.db',
        'new',
        'd/pack 444',
        'image.tar 600',
        'backup.db 600',
      ]);
    });

    it('otherwise keep its mode and links, and refuse a read-only file', async () => {
      const script = `echo 'configMapGenerator: [{name: a}]' > kustomization.yaml
        mkdir locked; for f in shared first locked/file protected; do echo old > $f; done
        chmod 664 shared; ln -s shared link; ln first second; chmod 555 locked; chmod 444 protected
        for f in link first locked/file protected; do kubectl kustomize -o $f; done
        grep -c ConfigMap shared second locked/file protected; stat -c %a shared; readlink link; ls -A | wc -l`;
      expect(await run(terminal, script)).toEqual([
        'error: open protected: permission denied',
        ...['shared:1', 'second:1', 'locked/file:1', 'protected:0', '664', 'shared', '7'],
      ]);
    });
  });

  it('keep the old file if the new one does not fit', async () => {
    const script = `echo old > image.tar; echo old > first; ln first second
      seq 2000 > big; echo 'configMapGenerator: [{name: a, files: [big]}]' > kustomization.yaml
      (ulimit -f 2; docker save -o image.tar busybox; kubectl kustomize -o first); cat image.tar first; ls -A | wc -l`;
    expect(await run('system', script)).toEqual([
      'open image.tar: file too large',
      'error: open first: file too large',
      'old',
      'old',
      '5',
    ]);
  });
});
