import { writeFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { type Etcdctl, ours, play, real, transcripts } from '../tools/etcdctl/play.ts';
import { formatTranscript } from '../tools/kubectl/transcript.ts';
import { temporaryFolder } from '../support/temporary-folder.ts';
import { needsEtcd, startEtcd } from './etcd-program.ts';

describe.each(transcripts)('$name on a real etcd', needsEtcd, (transcript) => {
  const { file, comment, exchanges } = transcript;
  const playBy = async (etcdctl: Etcdctl) => {
    const { url } = await startEtcd(temporaryFolder());
    return formatTranscript(
      comment,
      await play(etcdctl, exchanges, { cwd: temporaryFolder(), env: { ETCDCTL_ENDPOINTS: url } }),
    );
  };
  let expected = formatTranscript(comment, exchanges);

  it('is what the real etcdctl prints; UPDATE=1 records it', async () => {
    const printed = await playBy(real);
    if (process.env['UPDATE'] === '1') writeFileSync(file, (expected = printed));
    expect(printed).toBe(expected);
  });

  it('is what ours prints', async () => expect(await playBy(ours)).toBe(expected));
});
