import { beforeAll, expect, it } from 'vitest';
import type { ProbeHandler } from '../../../src/kubernetes/api/index.ts';
import { runProbe } from '../../../src/nodes/kubelet/probes/run-probe.ts';
import { createLab, type Lab } from '../containers/lab.ts';
import { buildPreload } from '../../images/nodejs/node-lab.ts';

let preload: Awaited<ReturnType<typeof buildPreload>>;
let lab: Lab;
beforeAll(async () => {
  preload = await buildPreload();
  lab = createLab({ processFiles: preload });
});

const patiently = { timeout: 50_000 };

it("probes reach Node.js's own HTTP/2 and HTTPS servers", async () => {
  const { tls, clock } = lab.world;
  const key = await tls.makeKey();
  const cert = tls.makeCertificate({ keyPem: key, subject: [['CN', 'other']], alternativeNames: [], days: 1 });
  const script = `
    const grpc = http2.createServer((request, response) => request.on('data', (bytes) => {
      const service = String(bytes.subarray(7));
      response.setHeader('content-type', 'application/grpc');
      response.addTrailers(service === 'gone' ? { 'grpc-status': 12, 'grpc-message': 'no%20Such method (Check) at {ALL}!' } : { 'grpc-status': 0 });
      response.end(Buffer.from([0, 0, 0, 0, 2, 8, service === '' ? 1 : 2]));
    }));
    const secure = https.createServer(${JSON.stringify({ key, cert })}, (request, response) => response.writeHead(+request.url.slice(1)).end());
    const plain = http.createServer();
    grpc.listen(5000, () => secure.listen(8443, () => plain.listen(8080, () => console.log('up'))));`;
  const { id, sandbox } = await lab.run({ image: 'node', command: ['node', '-e', script] });
  await expect.poll(() => lab.log(id), patiently).toBe('up\n');
  const probe = async (handler: ProbeHandler) => {
    const target = { container: { name: 'c' }, containerId: id, podIp: sandbox.ip };
    const { result, output } = await runProbe(handler, 50_000, target, {
      runtime: lab.runtime,
      dialer: lab.node.dialer,
      clock,
      tls,
    });
    return `${result} ${output.replace(sandbox.ip, 'IP')}`;
  };
  expect([
    await probe({ grpc: { port: 5000 } }),
    await probe({ grpc: { port: 5000, service: 'ill' } }),
    await probe({ grpc: { port: 5000, service: 'gone' } }),
    (await probe({ httpGet: { port: 8443, scheme: 'HTTPS', path: '/200' } })).split(' ')[0],
    await probe({ httpGet: { port: 8443, scheme: 'HTTPS', path: '/503' } }),
    await probe({ httpGet: { port: 8080, scheme: 'HTTPS' } }),
  ]).toEqual([
    'success service healthy',
    'failure service unhealthy (responded with "NOT_SERVING")',
    'failure error: this server does not implement the grpc health protocol (grpc.health.v1.Health): no Such method (Check) at {ALL}!',
    'success',
    'failure HTTP probe failed with statuscode: 503',
    'failure Get "https://IP:8080/": http: server gave HTTP response to HTTPS client',
  ]);
  await lab.runtime.stopContainer(id, 0);
}, 120_000);

it('a Node.js program may not listen on a low port, and is named when it fills its folder or its log', async () => {
  const told: string[] = [];
  const listening = lab.runtime.onContainerEvent(({ message }) => void (message !== undefined && told.push(message)));
  const script = `
    try { for (;;) fs.appendFileSync('/v/f', Buffer.alloc(100_000)); } catch (error) { code = error.code; }
    for (let n = 0; n < 11; n++) console.log('x'.repeat(2 ** 20));
    net.createServer().on('error', (error) => console.log(code, error.message)).listen(80, '0.0.0.0');`;
  const mounts = [{ containerPath: '/v', readOnly: false, sharedFolder: 'v', sharedBytesMax: 500_000 }];
  const { id } = await lab.run(
    { image: 'node', command: ['node', '-e', script], mounts, runAs: { uid: 1000, groups: [] } },
    { hostNetwork: true },
  );
  await lab.exit(id);
  listening.dispose();
  expect([await lab.log(id, { tailLines: 1 }), ...told]).toEqual([
    'ENOSPC listen EACCES: permission denied 0.0.0.0:80\n',
    'The container has written as much as the lab allows: No space left on device',
    "The container's log is full, so its oldest lines are removed",
  ]);
}, 120_000);
