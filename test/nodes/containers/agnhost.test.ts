import { expect, it } from 'vitest';
import { createLab, createSimulatedLab } from './lab.ts';

const image = 'registry.k8s.io/e2e-test-images/agnhost:2.40';

it('liveness is healthy for ten seconds, as the page on liveness probes says', async () => {
  const lab = createSimulatedLab();
  const { id, sandbox } = await lab.run({ image, args: ['liveness'] });
  const probe = () => lab.exec(id, ['curl', '-s', '-w', ' %{http_code}', `${sandbox.ip}:8080/healthz`]);
  const answer = async () => {
    const probed = probe();
    await lab.clock.advance(100);
    return (await probed).stdout;
  };
  await lab.clock.advance(9000);
  expect(await answer()).toBe('ok 200');
  await lab.clock.advance(2000);
  expect(await answer()).toMatch(/^error: 11\.\d+ 500$/);
});

it('connect says why it failed, and netexec answers every path', async () => {
  const lab = createLab();
  const { id, sandbox } = await lab.run({ image, args: ['netexec'] });
  const sh = (script: string) => lab.exec(id, ['sh', '-c', script]);
  expect(
    await sh(
      `/agnhost connect ${sandbox.ip}:8080 && echo ok; /agnhost connect ${sandbox.ip}:81 --timeout=2s; /agnhost connect nowhere:80; /agnhost connect web`,
    ),
  ).toEqual({
    stdout: 'ok\n',
    stderr: 'REFUSED\nDNS: lookup nowhere: no such host\nUNKNOWN: address web: missing port in address\n',
    code: 1,
  });
  expect(
    (await sh('curl -s localhost:8080/any; curl -sL "localhost:8080/redirect?location=/echo%3Fmsg=hi"')).stdout,
  ).toMatch(/^NOW: .*hi$/);
  expect((await sh('/agnhost webhook')).stderr).toMatch(/^agnhost: this lab has pause, .* of agnhost, not webhook\n$/);
});

it("has the busybox images of the docs' pages", () => {
  const lab = createLab();
  for (const tag of ['', ':latest', ':1.27.2'])
    expect(lab.registry.resolve(`registry.k8s.io/busybox${tag}`)).toBeDefined();
});
