import { expect, it } from 'vitest';
import type { Pod } from '../../src/kubernetes/api/index.ts';
import { containerDifferences } from '../../src/kubernetes/portability/index.ts';

it.each([
  [{}, []],
  [{ runAsUser: 1000 }, ['The user 1000 mounts a claim at /data without fsGroup']],
  [{ runAsUser: 1000, fsGroup: 1000 }, []],
  [{ seccompProfile: { type: 'Localhost', localhostProfile: 'a' } }, ['The lab has no seccomp']],
  [{ seccompProfile: { type: 'RuntimeDefault' } }, []],
])('says where a real node is stricter with %j', (securityContext, expected) => {
  const container = { name: 'c', volumeMounts: [{ name: 'v', mountPath: '/data' }] };
  const volumes = [{ name: 'v', persistentVolumeClaim: { claimName: 'v' } }];
  const pod = { metadata: {}, spec: { securityContext, volumes } } as unknown as Pod;
  expect(
    containerDifferences(pod, container, 'root').map(({ text }) => text.split('. On a real cluster this would')[0]),
  ).toEqual(expected);
});

it.each([{ hostPID: true }, { imagePullSecrets: [{ name: 'login' }] }])('says that %j has no effect', (spec) => {
  expect(containerDifferences({ metadata: {}, spec } as unknown as Pod, { name: 'c' }, 'root')[0]?.text).toContain(
    Object.keys(spec)[0],
  );
});
