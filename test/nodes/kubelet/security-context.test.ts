import { describe, expect, it } from 'vitest';
import type { PodSpec } from '../../../src/kubernetes/api/index.ts';
import { Harness } from './harness.ts';

const container = { name: 'c', image: 'nginx:1.29', imagePullPolicy: 'IfNotPresent' } as const;

async function stateOf(spec: Partial<PodSpec>, imageUser?: string): Promise<string | undefined> {
  const harness = await new Harness().start();
  harness.runtime.imageUser = imageUser;
  await harness.bind('web', spec);
  return harness.states('web')['c'];
}

describe('runAsNonRoot', () => {
  const nonRoot = { securityContext: { runAsNonRoot: true } };

  it('refuses a container that would run as root, or whose user has no number', async () => {
    const where = '(pod: "web_default(uid-web)", container: c)';
    expect(await stateOf(nonRoot)).toBe(
      `waiting CreateContainerConfigError: container has runAsNonRoot and image will run as root ${where}`,
    );
    expect(await stateOf(nonRoot, 'curl_user')).toBe(
      `waiting CreateContainerConfigError: container has runAsNonRoot and image has non-numeric user (curl_user), cannot verify user is non-root ${where}`,
    );
    expect(await stateOf({ containers: [{ ...container, securityContext: { runAsUser: 0 } }], ...nonRoot })).toBe(
      `waiting CreateContainerConfigError: container's runAsUser breaks non-root policy ${where}`,
    );
  });

  it('lets other users run', async () => {
    expect(await stateOf(nonRoot, '65535:65535')).toBe('running');
    expect(await stateOf({ securityContext: { runAsNonRoot: true, runAsUser: 1000 } })).toBe('running');
    expect(
      await stateOf({ containers: [{ ...container, securityContext: { runAsNonRoot: false } }], ...nonRoot }),
    ).toBe('running');
  });
});

it("gives a container the pod's user and groups, unless it names its own", async () => {
  const harness = await new Harness().start();
  await harness.bind('web', {
    securityContext: { runAsUser: 1000, runAsGroup: 3000, fsGroup: 2000, supplementalGroups: [4000] },
    containers: [{ ...container, securityContext: { runAsUser: 2000 } }],
  });
  expect([...harness.runtime.containers.values()][0]?.config.runAs).toEqual({
    uid: 2000,
    gid: 3000,
    groups: [2000, 4000],
  });
});
