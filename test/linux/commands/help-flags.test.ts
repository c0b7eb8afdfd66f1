import { expect, it } from 'vitest';
import { createLab } from '../../nodes/containers/lab.ts';

it("answers the originals' other spellings of --help, and leaves a child's --help to the child", async () => {
  const lab = createLab();
  const { id } = await lab.run({ image: 'alpine', command: ['sleep', '1000'] });
  await lab.exec(id, ['apk', 'add', 'curl', 'openssl', 'iproute2']);
  for (const [line, expected] of Object.entries({
    'curl -h': /^Usage: curl .*--max-time SECONDS/s,
    'openssl -help': /^Usage: openssl COMMAND.*s_client/s,
    'openssl req -help': /^Usage: openssl req .*-subj SUBJECT/s,
    'ip -help': /^Usage: ip .*-brief/s,
    'env A=b timeout 5 nohup time curl --help': /^Usage: curl /,
  }))
    expect(await lab.exec(id, line.split(' ')), line).toMatchObject({ stdout: expect.stringMatching(expected) });
});
