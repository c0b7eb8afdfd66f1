// @module-tag core
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdir, writeFile } from 'node:fs/promises';
import { get } from 'node:http';
import path from 'node:path';
import { text } from 'node:stream/consumers';
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest';
import { type LabProcess, spawnLab } from '../../support/spawned-lab.ts';
import { type Program, buildProgram } from '../../support/program.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';
import { kubectlCall, kubectlEnvironment, kubectlOutput, ourKubectl } from './kubectl.ts';

const kubia = `apiVersion: v1
kind: ReplicationController
metadata:
  name: kubia
spec:
  replicas: 1
  selector:
    app: kubia
  template:
    metadata:
      labels:
        app: kubia
    spec:
      containers:
      - name: kubia
        image: luksa/kubia
        ports:
        - containerPort: 8080
`;

describe('the course, typed into our kubectl', () => {
  let program: Program;
  let cluster: LabProcess;
  const folder = temporaryFolder();
  let place: { cwd: string; env: NodeJS.ProcessEnv };
  const run = (line: string, ...more: string[]) =>
    kubectlOutput(ourKubectl(program), [...line.split(' ').slice(1), ...more], place);

  beforeAll(async () => {
    program = await buildProgram();
    cluster = await spawnLab(program, folder);
    const cwd = path.join(folder, 'work');
    await mkdir(cwd);
    await writeFile(path.join(cwd, 'kubia-rc.yaml'), kubia);
    const env = kubectlEnvironment(ourKubectl(program), folder, cluster.kubeconfig);
    place = { cwd, env };
  }, 60_000);

  afterAll(async () => expect(await cluster.stop(), cluster.log()).toBe(0));

  /** Names of the pods that run and are ready. */
  const readyPods = async () =>
    (await run('kubectl get pods -l app=kubia --no-headers')).match(/^\S+(?= +1\/1 +Running )/gm)?.sort() ?? [];
  const whenReady = async (count: number) => {
    await expect.poll(readyPods, { interval: 100 }).toHaveLength(count);
    return readyPods();
  };

  it('runs kubia under a replication controller, heals it, scales it, and serves it', async () => {
    expect(await run('kubectl create -f kubia-rc.yaml')).toBe('replicationcontroller/kubia created\n');
    const [first = ''] = await whenReady(1);
    expect(first).toMatch(/^kubia-[a-z0-9]{5}$/);
    // Without a readiness probe, a pod is ready before its program has printed anything.
    await expect.poll(() => run('kubectl logs rc/kubia'), { interval: 100 }).toBe('Kubia server starting...\n');

    // A pod that goes is replaced by another one.
    expect(await run(`kubectl delete pod ${first}`)).toBe(`pod "${first}" deleted from default namespace\n`);
    const [second = ''] = await whenReady(1);
    expect(second).not.toBe(first);

    expect(await run('kubectl scale --replicas=3 rc/kubia')).toBe('replicationcontroller/kubia scaled\n');
    const names = await whenReady(3);
    expect(names).toContain(second);
    expect((await run('kubectl get rc kubia --no-headers')).split(/\s+/).slice(0, 4)).toEqual(['kubia', '3', '3', '3']);
    const wide = (await run('kubectl get pods -o wide --no-headers'))
      .trim()
      .split('\n')
      .map((line) => line.split(/\s+/));
    expect(wide.map((cells) => cells[0]).sort()).toEqual(names);
    expect(new Set(wide.map((cells) => cells[5])).size).toBe(3); // an address each
    expect(new Set(wide.map((cells) => cells[6])).size).toBe(3); // spread over the three nodes

    expect(await run('kubectl expose rc kubia --type=ClusterIP --name kubia-http')).toBe(
      'service/kubia-http exposed\n',
    );
    const addresses = () =>
      run(
        'kubectl get endpointslices -l kubernetes.io/service-name=kubia-http -o jsonpath={.items[*].endpoints[*].addresses[0]}',
      );
    await expect.poll(addresses).toMatch(/^[\d.]+ [\d.]+ [\d.]+$/);

    // Every pod answers with its own name, as the Service spreads connections.
    const answers = (
      await run(`kubectl exec ${second} -- bash -c`, 'for i in $(seq 30); do curl -s http://kubia-http:8080; done')
    )
      .trim()
      .split('\n');
    expect(answers).toHaveLength(30);
    expect([...new Set(answers)].sort()).toEqual(names.map((name) => `You've hit ${name}`));
    const clusterIp = await run('kubectl get service kubia-http -o jsonpath={.spec.clusterIP}');
    expect(await run(`kubectl exec ${second} -- curl -s http://${clusterIp.trim()}:8080`)).toMatch(
      /^You've hit kubia-[a-z0-9]{5}\n$/,
    );

    // From the host, through the API server and the kubelet.
    const forward = spawn(...kubectlCall(ourKubectl(program).path, ['port-forward', names[0] ?? '', ':8080']), {
      env: place.env,
    });
    onTestFinished(() => void forward.kill());
    const address = /127\.0\.0\.1:\d+/.exec(String(await once(forward.stdout, 'data')));
    const [response] = await once(get(`http://${address}`, { agent: false }), 'response');
    const forwarded = await text(response);
    forward.kill();
    expect(forwarded).toBe(`You've hit ${names[0] ?? ''}\n`);
    expect(await run(`kubectl logs ${names[0] ?? ''} --tail=1`)).toMatch(
      /^Received request from (::ffff:)?127\.0\.0\.1\n$/,
    );

    expect(await run('kubectl delete rc kubia')).toBe('replicationcontroller "kubia" deleted from default namespace\n');
    await expect
      .poll(() => run('kubectl get pods -l app=kubia'), { interval: 200 })
      .toBe('No resources found in default namespace.\n');
  }, 90_000);

  it('warns in a dry run of an add-on that the lab cannot run', async () => {
    const create = 'kubectl create deployment ms --image=grafana/loki:2.6.1';
    const input = await run(`${create} --dry-run=client -o yaml`);
    const apply = ['apply', '--dry-run=server', '-f', '-'];
    expect(await kubectlOutput(ourKubectl(program), apply, { ...place, input })).toMatch(
      /^Warning: This lab cannot run Loki. [^]*^deployment.apps\/ms created \(server dry run\)$/m,
    );
  });
});
