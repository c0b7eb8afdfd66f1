// @module-tag virtual-time
import { expect, it, vi } from 'vitest';
import { type Lab, withLab } from '../../../scripts/lesson/lab.ts';
import { shellOptionsOf } from '../../../scripts/lesson/play-lesson.ts';
import { createLessonReach } from '../../../src/editor/extension/course/scene/lesson-reach.ts';
import { PlayerTerminals } from '../../../src/editor/extension/course/player/player-terminals.ts';
import { resourceRefs } from '../../../src/kubernetes/api/index.ts';
import { buildProgram } from '../../support/program.ts';
import { runOnNode } from '../../../src/editor/extension/cluster/connection/run-command.ts';

vi.setConfig({ testTimeout: 300_000 });
const program = await buildProgram();

/** The sorts of records that the lab has of requests. */
async function listRecords({ session: { client, clock } }: Lab): Promise<readonly string[]> {
  await clock.sleep(1000);
  const flows = (await client.resource(resourceRefs.TrafficFlow).list()).items;
  const calls = (await client.resource(resourceRefs.FailedCall).list()).items;
  const traces = (await client.resource(resourceRefs.PacketTrace).list()).items;
  const report = (await client.resource(resourceRefs.DockerContainer).get({ name: 'site' })).report;
  const records = [
    ...flows.flatMap(({ spec }) => (spec.service?.name === 'web' ? `flow from ${spec.source.kind}` : [])),
    ...calls.flatMap(({ spec }) => ['attempt', 'exchange', 'lookup', 'response'].filter((key) => key in spec)),
    ...traces.map(() => 'trace'),
    ...(report?.responses ?? []).map(({ status }) => `Docker's ${status}`),
    ...(report?.ports ?? []).flatMap(({ isRefused }) => (isRefused ? "Docker's refusal" : [])),
  ];
  return [...new Set(records)].sort();
}

it('records the requests of a learner, but not the same ones of a check', () =>
  withLab({ program, time: 'virtual', isOnDisk: false }, async (lab) => {
    const { session, home } = lab;
    const terminals = new PlayerTerminals(await shellOptionsOf(lab, program));
    const place = { workspaceFolders: [], workingFolder: home, kubeconfig: session.kubeconfigPath };
    const terminal = terminals.enter({ ...place, lesson: { id: 'traffic', folder: home } }, true, () => undefined);
    const type = async (run: string): Promise<string> => (await terminal.run({ run })).output;
    const reach = createLessonReach(session);
    const removePage = 'rm /usr/share/nginx/html/index.html';
    try {
      await type('kubectl run web --image=nginx; kubectl run client --image=nginx');
      await type('kubectl expose pod web --port=80 --type=NodePort; kubectl wait --for=condition=Ready pods --all');
      await type('docker run -d --name site -p 80 -p 81 nginx');
      await type(`kubectl exec web -- ${removePage}; docker exec site ${removePage}`);
      const denial = 'server { listen 82; deny all; }';
      await type(`kubectl exec client -- sh -c 'echo "${denial}" > /etc/nginx/conf.d/deny.conf; nginx -s reload'`);
      expect(await listRecords(lab)).toEqual([]);
      const { spec } = await session.client.resource(resourceRefs.Service).get({ namespace: 'default', name: 'web' });
      const { report } = await session.client.resource(resourceRefs.DockerContainer).get({ name: 'site' });
      const ports = [spec.ports?.[0]?.nodePort, ...(report?.ports ?? []).map(({ hostPort }) => hostPort)];
      const urls = ports.map((port) => `http://localhost:${port}`);
      const line = 'curl -s wbe; curl -s localhost:82 >/dev/null; curl -s -m 1 web:81; curl -s web';

      const answers = await Promise.all([
        reach.runInPod('default', 'client', ['sh', '-c', line]),
        reach.runOnNode?.('node-2', `curl -s ${spec.clusterIP}`, 5),
        ...urls.map((url) => reach.readPage(url).catch(() => '')),
      ]);
      expect(answers.map((answer) => answer?.includes('403 Forbidden'))).toEqual([true, true, true, true, false]);
      expect(await listRecords(lab)).toEqual([]);

      await type(`kubectl exec client -- sh -c '${line}'; curl -s ${urls.join(' ')}`);
      await runOnNode(session, 'node-2', `curl -s ${spec.clusterIP}`);
      expect(await listRecords(lab)).toMatchInlineSnapshot(`
        [
          "Docker's 403",
          "Docker's refusal",
          "attempt",
          "exchange",
          "flow from Node",
          "flow from Outside",
          "flow from Pod",
          "lookup",
          "response",
          "trace",
        ]
      `);
    } finally {
      await terminals.stop();
    }
  }));
