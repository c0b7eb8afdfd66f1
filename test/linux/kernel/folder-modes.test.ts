import { beforeAll, describe, expect, it } from 'vitest';
import { createLab, filesMount } from '../../nodes/containers/lab.ts';

const lab = createLab();
let id: string;

async function sh(script: string, user = 'nobody'): Promise<string> {
  const { stdout } = await lab.exec(id, [
    'bash',
    '-c',
    `cd /root/app; exec su -s /bin/bash ${user} -c "$0" 2>&1`,
    script,
  ]);
  return stdout;
}

beforeAll(async () => {
  ({ id } = await lab.run({ image: 'debian', command: ['sleep', '1h'] }));
  const setUp = `mkdir -p /root/app/sub /t/closed /t/open /t/passage; cd /t; echo 1 | tee closed/f open/f passage/f /root/app/sub/f
    chmod 700 closed; chmod 711 passage; ln -s closed/f link; printf '#!/bin/sh\\necho ran' > /root/app/run; chmod +x /root/app/run`;
  await lab.exec(id, ['sh', '-c', setUp]);
});

describe('a folder without x', () => {
  it('hides what is below it, also behind a link', async () => {
    expect(
      await sh('cd /t; cat closed/f closed/none link closed/../open/f passage/f; test -e closed/f || cd closed'),
    ).toBe(
      `cat: closed/f: Permission denied
cat: closed/none: Permission denied
cat: link: Permission denied
cat: closed/../open/f: Permission denied
1
/bin/bash: line 1: cd: closed: Permission denied
`,
    );
  });

  it('is reported and skipped by commands that walk a tree', async () => {
    expect(await sh('cd /t; ls closed open; echo $?; grep -r 1 .; du -s .; echo $?')).toBe(
      `ls: cannot open directory 'closed': Permission denied
open:
f
2
grep: ./closed: Permission denied
./open/f:1
grep: ./passage: Permission denied
du: cannot read directory './closed': Permission denied
du: cannot read directory './passage': Permission denied
20\t.
1
`,
    );
  });

  it('leaves a working folder below it usable by relative paths', async () => {
    expect(await sh('cat sub/f /root/app/sub/f ../app/sub/f; echo s*; ./run; /root/app/run; cd sub; cat f')).toBe(
      `1
cat: /root/app/sub/f: Permission denied
cat: ../app/sub/f: Permission denied
sub
ran
/bin/bash: line 1: /root/app/run: Permission denied
1
`,
    );
  });

  it("hides a program in PATH, but does not stop the runtime's mounts", async () => {
    const mounts = [filesMount('/root/.profile', { profile: 'a' }, { subPath: 'profile' })];
    const runAs = { uid: 1000, groups: [] };
    const other = await lab.run({ image: 'alpine', command: ['sleep', '1h'], runAs, mounts });
    expect((await lab.exec(other.id, ['cat', '/root/.profile'])).stderr).toMatch(/Permission denied/);
    expect(await sh('cd /; PATH=/root/app run')).toMatch(/run: command not found/);
  });

  it('does not stop root', async () => {
    expect(await sh('chmod 0 /t/closed; cat /t/closed/f; stat -c %a /root', 'root')).toBe('1\n700\n');
  });
});
