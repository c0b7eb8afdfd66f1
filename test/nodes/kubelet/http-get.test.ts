import { expect, it } from 'vitest';
import { runProbe } from '../../../src/nodes/kubelet/probes/run-probe.ts';
import { createLab } from '../containers/lab.ts';

it('an HTTP probe accepts lines that end without a carriage return, as those of echo do', async () => {
  const lab = createLab();
  const script = `while true; do echo -e 'HTTP/1.1 200 OK\\nContent-Length: 3\\n\\nhi' | nc -l -p 8080; done`;
  const { id, sandbox } = await lab.run({ image: 'busybox', command: ['sh', '-c', script] });
  const target = { container: { name: 'c' }, containerId: id, podIp: sandbox.ip };
  const { tls, clock } = lab.world;
  const deps = { runtime: lab.runtime, dialer: lab.node.dialer, clock, tls };
  await expect
    .poll(() => runProbe({ httpGet: { port: 8080 } }, 5000, target, deps))
    .toEqual({ result: 'success', output: 'hi\n' });
  await lab.runtime.removePodSandbox(sandbox.id);
});
