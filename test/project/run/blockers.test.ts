import { describe, it, vi } from 'vitest';
import { chart, configMap, deployment, documents, image, job, service, startRunLab } from './run-fixture.ts';

vi.setConfig({ testTimeout: 120_000, hookTimeout: 90_000 });
const createProject = await startRunLab();

const claim = (name: string, storageClass: string) => `apiVersion: v1
kind: PersistentVolumeClaim
metadata: { name: ${name} }
spec: { storageClassName: ${storageClass}, accessModes: [ReadWriteOnce], resources: { requests: { storage: 1Gi } } }
`;
const cloudClass = `apiVersion: storage.k8s.io/v1
kind: StorageClass
metadata: { name: cloud-disk }
provisioner: ebs.csi.aws.com
`;
const mounting = (name: string, claimName: string) =>
  `${deployment(name)}      volumes: [{ name: disk, persistentVolumeClaim: { claimName: ${claimName} } }]\n`;
const java = {
  'pay/Dockerfile': 'ARG JDK=21\nFROM eclipse-temurin:${JDK} AS build\nFROM nginx\nCOPY --from=build /a /a\n',
};

describe.concurrent('the check', () => {
  it('lists all that the lab can’t run, before it builds or writes', async ({ expect }) => {
    const { command, shell } = createProject('all-at-once', {
      ...image,
      ...java,
      'k8s/all.yaml': documents(
        deployment('api', 'shop-api'),
        deployment('pay', 'shop-pay'),
        deployment('db', 'mysql:8.4'),
        deployment('queue', 'rabbitmq:4'),
        deployment('next', 'node:24.24.0-alpine'),
        'apiVersion: kafka.strimzi.io/v1\nkind: Kafka\nmetadata: { name: events }\n',
        cloudClass,
        claim('files', 'cloud-disk'),
        claim('logs', 'gp9'),
        mounting('files', 'files'),
      ),
    });
    expect(await command('k8s -n all-at-once')).toMatchInlineSnapshot(`
      "The lab cannot run all of this project.
        Deployment pay · eclipse-temurin:21 (pay/Dockerfile:2): This lab cannot run Java programs.
        Deployment db · mysql:8.4: This is only a placeholder: the lab cannot run MySQL.
        Deployment queue · rabbitmq:4: The lab does not have this image.
        Deployment next · node:24.24.0-alpine: The lab does not know this tag. Its list may be older than the tag.
        Kafka events · Neither the cluster nor the project has a CustomResourceDefinition for kafka.strimzi.io/v1.
        PersistentVolumeClaim files · The class cloud-disk needs the provisioner ebs.csi.aws.com, which the lab does not have.
        PersistentVolumeClaim logs · There is no StorageClass gp9. The cluster has: standard, cloud-disk
        Deployment files · It needs the claim files.
      To answer, run it again with:
        --context NAME: Run on a Real Cluster
        --skip deployment/pay --skip deployment/db --skip deployment/queue --skip deployment/next --skip kafka/events --skip persistentvolumeclaim/files --skip persistentvolumeclaim/logs --skip deployment/files: Run the Rest
      The run has stopped.
      [exit 2]"
    `);
    expect((await shell(['kubectl', 'get', 'namespace', 'all-at-once'])).exitCode).toBe(1);
  });

  it('lists a base image with a digest of the public registry', async ({ expect }) => {
    const { command } = createProject('pinned', {
      'pay/Dockerfile': `FROM node:24@sha256:${'0'.repeat(64)}\n`,
      'k8s/all.yaml': deployment('pay', 'shop-pay'),
    });
    expect(await command('k8s -n pinned')).toMatch(/pay\/Dockerfile:1\): The lab’s images have other digests.*exit 2/s);
  });

  it('passes over a stage that the build does not need, and an image of the user', async ({ expect }) => {
    const { run, shell } = createProject('unblocked', {
      'api/Dockerfile': 'FROM maven AS tests\nFROM unblocked-base\n',
      'base/Dockerfile': 'FROM nginx\nENV A=1\n',
      'k8s/all.yaml': deployment('api', 'shop-api'),
    });
    await shell(['docker', 'build', '-t', 'unblocked-base', 'base']);
    expect(await run(['k8s'])).toMatchObject({ end: 'ready', questions: [] });
  });

  it('runs the rest, remembers that, and takes an object again once it can run', async ({ expect }) => {
    const { run, edit, tool, command } = createProject('rest', {
      ...java,
      'k8s/all.yaml': documents(deployment('web'), deployment('pay', 'shop-pay'), service('pay')),
    });
    const first = await run(['k8s'], ['--skip deployment/pay']);
    expect([first.outcome.type, first.steps.filter((step) => step.startsWith('docker'))]).toEqual(['applied', []]);
    expect(await tool('kubectl get deployment,service -o name')).toBe('deployment.apps/web\nservice/pay');
    expect(await command('k8s -n rest')).toMatch(
      /not all was seen to work\.\n.*Left out: Deployment pay\n\[exit 0\]$/s,
    );

    edit('pay/Dockerfile', java['pay/Dockerfile'], 'FROM nginx\n');
    expect(await run(['k8s'])).toMatchObject({ outcome: { type: 'ready' }, questions: [] });
  });

  it('ends with the way to a real cluster', async ({ expect }) => {
    const { command } = createProject('outgrown', { 'k8s/all.yaml': deployment('queue', 'rabbitmq:4') });
    expect(await command('k8s -n outgrown', { lines: ['1'] })).toMatch(
      /No cluster of this computer is in .*kind.*\n\[exit 2\]$/,
    );
  });

  it('has a placeholder under any tag', async ({ expect }) => {
    const { run } = createProject('any-tag', { 'k8s/all.yaml': deployment('logs', 'fluent/fluent-bit:3.2.10') });
    expect((await run(['k8s'], ['--yes'])).outcome.type).toBe('applied');
  });
});

describe.concurrent('--skip', () => {
  it('leaves an object as it is, also with --prune', async ({ expect }) => {
    const { command, edit, tool } = createProject('skipped', {
      'k8s/all.yaml': documents(configMap('a'), configMap('b')),
    });
    await command('k8s -n skipped');
    edit('k8s/all.yaml', '"one"', '"two"');
    expect(await command('k8s -n skipped --skip cm/a --prune')).toMatch(/Left out: ConfigMap a\n\[exit 0\]$/);
    expect(await tool('kubectl get configmap a -o jsonpath={.data.value}')).toBe('one');
  });

  it('refuses a name that the project lacks', async ({ expect }) => {
    const { command } = createProject('unknown-skip', { 'k8s/all.yaml': configMap('a') });
    expect(await command('k8s -n unknown-skip --skip deployment/a')).toBe(
      'error: The project has no object deployment/a. It has: configmap/a\n[exit 2]',
    );
  });

  it('leaves an object and a hook out of a release, and a later run adds them', async ({ expect }) => {
    const hook = job('migrate', 'true', { metadata: ', annotations: { helm.sh/hook: "pre-install,pre-upgrade" }' });
    const { command, tool } = createProject(
      'skip-chart',
      chart('shop', documents(configMap('a'), configMap('b'), hook)),
    );
    const skipping = 'shop -n skip-chart --skip configmap/b --skip job/migrate';
    expect(await command(skipping)).toMatch(/\[exit 0\]$/);
    expect(await command(skipping)).toMatch(/^Nothing has changed/);
    expect(await tool('kubectl get configmap,job -o name')).toBe('configmap/a\nconfigmap/kube-root-ca.crt');
    expect(await command('shop -n skip-chart')).toMatch(/upgraded to revision 2.*\[exit 0\]$/s);
    expect(await tool('kubectl get configmap/b job/migrate -o name')).toBe('configmap/b\njob.batch/migrate');
  });
});
