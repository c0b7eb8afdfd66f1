/** Opens labs and backups with the marks of untrusted folders. test/long/released-marks.test.ts records them. */
import { readFileSync, rmSync, writeFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { trustHoldText } from '../../src/base/index.ts';
import {
  issueClientCertificate,
  kubeconfigText,
  loadOrCreateCertificates,
} from '../../src/control-plane/apiserver/http/index.ts';
import { parseTrustRecord, trustRecordFile, withTrusted } from '../../src/formats/index.ts';
import { createRealWorld } from '../../src/platform/real/index.ts';
import { buildProgram } from '../support/program.ts';
import { spawnLab } from '../support/spawned-lab.ts';
import { releasesSince } from './releases.ts';
import { StoredLab } from './stored-lab.ts';

const today = await buildProgram();
const patiently = { timeout: 90_000, interval: 500 };
const sixTimesSeven = 'docker exec mine node -p 6*7';

const unpack = (name: 'trusted' | 'untrusted') => new StoredLab(today).unpack('3a4ebb62', `${name}-marks.tar.gz`);
const recordOf = (lab: StoredLab) => parseTrustRecord(readFileSync(lab.file('lab', trustRecordFile), 'utf8'))!;
const shows = (lab: StoredLab, command: string) => expect.poll(() => lab.run(command), patiently);

/** Waits until the Job, the load balancer and the Application of the folder each say that they wait. */
async function expectHeld(lab: StoredLab): Promise<void> {
  await shows(lab, 'kubectl get pods -l job-name=once').toMatch(/0\/1 +WaitingForTrust +0/);
  await shows(lab, 'kubectl get service web -o jsonpath={..error}').toBe('lab.drydock.dev/WaitingForTrust');
  await shows(lab, 'kubectl get app shop -n argocd -o jsonpath={..conditions}').toContain(trustHoldText);
}

async function expectReleased(lab: StoredLab): Promise<void> {
  await shows(lab, 'kubectl logs job/once').toBe('42\ndone\n');
  await shows(lab, 'kubectl get service web -o jsonpath={..error}').not.toContain('WaitingForTrust');
  await shows(lab, 'kubectl get app shop -n argocd -o jsonpath={..conditions}').not.toContain(trustHoldText);
}

describe('the marks of a folder that is still untrusted', { timeout: 240_000 }, () => {
  it('hold a stored lab, which has all its data, across restarts and until the user trusts the folder', async () => {
    const lab = unpack('untrusted');
    const first = await lab.start(today);
    await expectHeld(lab);
    expect(first.log()).toContain('drydock up --trust');
    expect(recordOf(lab)).toMatchInlineSnapshot(`
      {
        "held": [
          {
            "name": "stranger",
            "objects": [
              "Application argocd/shop",
              "Job default/once",
              "PersistentVolumeClaim default/notes",
              "Pod default/web",
              "Service default/web",
              "Pod default/once-ptlwn",
              "PersistentVolume pvc-8d89b1ad-f69a-4faf-b23b-c09a105292cd",
              "Node node-2",
              "DockerContainer theirs",
              "DockerImage stranger/app:latest",
              "DockerVolume theirs",
            ],
            "path": "/home/kim/stranger",
          },
        ],
        "trusted": [
          "friend",
        ],
      }
    `);
    expect(await lab.soon('kubectl exec web -- cat /notes/note')).toBe('안녕\n');
    expect(await lab.run('ssh node-2 ls /root')).toBe('of-stranger\n');
    expect(await lab.run('docker run --rm -v theirs:/v stranger/app cat /built /v/file')).toBe('in-image\n');

    await lab.stop('SIGKILL');
    writeFileSync(lab.file('lab', trustRecordFile), '{"held":');
    await lab.start(today);
    await lab.start(today);
    await expectHeld(lab);
    await expect(lab.run(sixTimesSeven)).rejects.toThrow(trustHoldText);

    const record = recordOf(lab);
    rmSync(lab.file('lab', trustRecordFile));
    await expect.poll(() => recordOf(lab), patiently).toEqual(record);
    writeFileSync(lab.file('lab', trustRecordFile), JSON.stringify(withTrusted(record, record.held)));
    await expectReleased(lab);
    await shows(lab, 'docker logs mine').toMatch(/42\n$/);
    expect(await lab.run('restore backup.db')).not.toContain('untrusted');
    expect((await lab.start(today)).log()).not.toContain('untrusted');
  });

  it('hold a lab into which their backup is restored, until it is started with --trust', async () => {
    const lab = unpack('untrusted');
    rmSync(lab.file('lab'), { recursive: true });
    await lab.start(today);
    expect(await lab.run('restore backup.db --dry-run')).toContain('  Job default/once\n');
    expect(recordOf(lab).held).toEqual([]);
    expect(await lab.run('restore backup.db')).toContain('drydock up --trust:\n  Application argocd/shop\n');
    await expectHeld(lab);

    await lab.stop();
    const trusting = await spawnLab(today, lab.home, ['--data-dir', lab.file('lab'), '--trust']);
    await expectReleased(lab);
    await trusting.stop();
    expect(recordOf(lab)).toEqual({ held: [], trusted: ['friend', 'stranger'] });
  });

  it('hold a lab in memory that starts from their backup', async () => {
    const lab = unpack('untrusted');
    const started = await spawnLab(today, lab.home, ['--memory', '--restore', 'backup.db']);
    await expectHeld(lab);
    expect(started.log()).toMatch(/From the untrusted folder \/home\/kim\/stranger: .*Job default\/once/);
    await started.stop();
  });
});

describe.each(releasesSince('64255d3e'))('the marks in a lab that %s has migrated', { timeout: 120_000 }, (release) => {
  it('still hold it', async () => {
    const lab = new StoredLab(today).unpack(release, 'migrated-held.tar.gz');
    await lab.start(today);
    await expectHeld(lab);
  });

  it('hold nothing if the user has trusted the folder in that release', async () => {
    const lab = new StoredLab(today).unpack(release, 'migrated-trusted.tar.gz');
    await lab.start(today);
    expect(await lab.run('docker run --rm node:24-alpine node -p 6*7')).toBe('42\n');
  });
});

it('holds nothing for a folder that was trusted later or has only read, and refuses its kubeconfig', async () => {
  const lab = unpack('trusted');
  const { server } = await lab.start(today);
  expect(recordOf(lab)).toEqual({ held: [], trusted: ['friend'] });
  expect(await lab.run('docker run --rm node:24-alpine node -p 6*7')).toBe('42\n');

  // A recording has no keys, so this certificate is made as that release made it.
  const world = createRealWorld(lab.file('lab'));
  const { authority } = await loadOrCreateCertificates(world.disk, 'pki', world);
  const groups = ['system:masters', 'lab.drydock.dev:folder:only-read'];
  const client = await issueClientCertificate(authority, 'kubernetes-admin', groups, world);
  writeFileSync(lab.file('kubeconfig'), kubeconfigText({ server, authorityPem: authority.certificatePem, client }));
  await expect(lab.run('kubectl create configmap late')).rejects.toThrow('for an untrusted folder');
  await expect(lab.run('docker ps')).rejects.toThrow('for an untrusted folder');
}, 120_000);
