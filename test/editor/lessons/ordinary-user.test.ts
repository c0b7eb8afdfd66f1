// @module-tag long
import { execFile } from 'node:child_process';
import { cpSync } from 'node:fs';
import path from 'node:path';
import { expect, it } from 'vitest';
import { lessonsFolder } from '../../../scripts/lesson/course.ts';
import { createOrdinaryUser } from '../../ordinary-user.ts';
import { programParts } from '../../support/program.ts';

// gitops edits and commits files; Git's objects are read-only.
it.for(['gitops'])(
  'an ordinary user finishes the lesson %s',
  { timeout: 300_000 },
  async (id, { skip, signal, onTestFinished }) => {
    skip(process.platform === 'win32', 'Windows has no root, so all lessons are played without its rights');
    const user = await createOrdinaryUser(programParts);
    onTestFinished(user.remove);
    const lesson = path.join(user.folder, id);
    cpSync(path.join(lessonsFolder, id), lesson, { recursive: true });
    user.own(lesson);
    const env = {
      ...user.spawnOptions.env,
      PATH: process.env['PATH'],
      TMPDIR: user.folder,
      DRYDOCK_TEST_DIST: path.dirname(user.cliPath),
    };
    const args = [path.join(import.meta.dirname, 'play-as-user.ts'), user.nodePath, lesson];
    const output = await new Promise<string>((resolve) =>
      execFile(process.execPath, args, { cwd: user.folder, env, signal }, (error, stdout) =>
        resolve(stdout + (error?.message ?? '')),
      ),
    );
    expect(output).toBe('finished\n');
  },
);
