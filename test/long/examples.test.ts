import { execFile } from 'node:child_process';
import { readdirSync } from 'node:fs';
import path from 'node:path';
import { promisify } from 'node:util';
import { beforeAll, describe, expect, it } from 'vitest';
import { root } from '../../scripts/root.ts';
import { findProgram } from '../../src/editor/extension/views/terminal/find-program.ts';
import { anyKubectl, kubectlEnvironment } from '../tools/kubectl/kubectl.ts';
import { type LongLab, startLab } from './lab.ts';

// Uses kubectl, helm and python3 (with the package kubernetes) from the PATH.
const examples = path.join(root, 'test', 'examples');
const createWithPython = `
import sys
from kubernetes import client, config, utils
config.load_kube_config()
utils.create_from_yaml(client.ApiClient(), sys.argv[1], namespace=sys.argv[2])
`;
/** Reads the objects through Python's own models, which refuse a status that lacks a required field. */
const readWithPython = `
import sys
from kubernetes import client as c, config
config.load_kube_config()
for api, kinds in [(c.AppsV1Api(), 'deployment stateful_set daemon_set controller_revision'), (c.BatchV1Api(), 'job cron_job'),
                   (c.AutoscalingV2Api(), 'horizontal_pod_autoscaler'), (c.NetworkingV1Api(), 'ingress'),
                   (c.CoreV1Api(), 'pod service persistent_volume_claim resource_quota event')]:
    for kind in kinds.split():
        getattr(api, 'list_namespaced_' + kind)(sys.argv[1])
c.CoreV1Api().list_persistent_volume()
`;
const available = ['wait', '--for=condition=Available', 'deployments', '--all'];
/** The kubectl command that ends when an example does its job. Default: all Deployments are available. */
const waits: Readonly<Record<string, readonly string[]>> = {
  'autoscaled-web': ['wait', '--for=condition=ScalingActive', 'hpa/web'],
  'blue-green': ['wait', '--for=jsonpath={.status.loadBalancer.ingress[0].ip}', 'ingress/shop'],
  database: ['rollout', 'status', 'statefulset/db'],
  'indexed-batch': ['wait', '--for=condition=Complete', 'job/squares'],
  'log-agent': ['rollout', 'status', 'daemonset/log-agent'],
  'nightly-report': ['wait', '--for=create', 'cronjob/report'],
  'peer-job': ['wait', '--for=condition=Complete', 'job/rower'],
};

describe('independent tools work with the examples', () => {
  let lab: LongLab;
  let run: (program: string, ...args: string[]) => Promise<string>;
  beforeAll(async () => {
    lab = await startLab();
    const env = kubectlEnvironment(await anyKubectl(lab.folder), lab.folder, lab.kubeconfig);
    run = async (program, ...args) => (await promisify(execFile)(program, args, { env, cwd: lab.folder })).stdout;
  });

  for (const file of readdirSync(examples).filter((name) => name.endsWith('.yaml')))
    for (const tool of ['kubectl', 'python'])
      it(`${file} by ${tool}`, async ({ skip }) => {
        const name = path.basename(file, '.yaml');
        const namespace = `${name}-${tool}`;
        if (tool === 'python')
          await run('python3', '-c', 'import kubernetes').catch(() => skip('Python lacks the package kubernetes'));
        await run('kubectl', 'create', 'namespace', namespace);
        if (tool === 'python') await run('python3', '-c', createWithPython, path.join(examples, file), namespace);
        else await run('kubectl', 'apply', '-n', namespace, '-f', path.join(examples, file));
        await run('kubectl', '-n', namespace, '--timeout=90s', ...(waits[name] ?? available));
        if (tool === 'python') await run('python3', '-c', readWithPython, namespace);
        await run('kubectl', 'delete', 'namespace', namespace, '--timeout=90s');
      });

  it("Helm's default chart installs with an Ingress and an autoscaler, passes its test and rolls back", async ({
    skip,
  }) => {
    skip((await findProgram('helm', process.env['PATH'] ?? '')) === undefined, 'there is no helm on the PATH');
    const values =
      'ingress.enabled=true,autoscaling.enabled=true,resources.requests.cpu=100m,service.type=LoadBalancer';
    await run('helm', 'create', 'demo');
    await run('helm', 'install', 'demo', './demo', '--wait', '--set', values);
    expect(await run('helm', 'test', 'demo')).toMatch(/^Phase: +Succeeded$/m);
    await run('helm', 'upgrade', 'demo', './demo', '--wait', '--reuse-values', '--set', 'image.tag=1.27');
    await run('helm', 'rollback', 'demo', '--wait');
    await run('helm', 'uninstall', 'demo', '--wait');
    expect(await run('kubectl', 'get', 'deployments,hpa,ingress', '-o', 'name')).toBe('');
  });
});
