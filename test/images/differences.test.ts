import { expect, it, onTestFinished } from 'vitest';
import { createLab } from '../nodes/containers/lab.ts';

/** Runs a container, and collects the differences that its pod would get as events. */
async function run(image: string, command: string[]) {
  const lab = createLab();
  const events: string[] = [];
  lab.runtime.onContainerEvent((event) => {
    if (event.reason === 'LabDifference') events.push(event.message ?? '');
  });
  const { id, sandbox } = await lab.run({ image, command });
  onTestFinished(() => lab.runtime.removePodSandbox(sandbox.id));
  const sh = async (script: string) => (await lab.exec(id, ['sh', '-c', `exec 2>&1; ${script}`])).stdout;
  return { lab, container: lab.containerOf(id), events, sh };
}

it('a note is printed once in a container, and becomes one event that names the program', async () => {
  const { events, sh } = await run('alpine', ['sleep', '1000']);
  expect(await sh('apk add -q curl=1')).toContain('drydock: On a real cluster this would fail unless');
  expect(await sh('apk add -q curl=1')).not.toContain('this would');
  expect(events).toEqual([expect.stringMatching(/^apk: On a real cluster this would fail unless/)]);
});

it('an ignored flag is printed at each call, and becomes one event', async () => {
  const { events, sh } = await run('debian', ['sleep', '1000']);
  expect((await sh('hostname -v; hostname -v')).match(/-v has no effect/g)).toHaveLength(2);
  expect(events).toHaveLength(1);
});

it('httpd without -DFOREGROUND serves in the background', async () => {
  const { sh } = await run('httpd:alpine', ['sleep', '1000']);
  expect(await sh('httpd >/dev/null 2>&1; echo $?; wget -qO- localhost')).toMatch(/^0\n.*It works/s);
  expect(await sh('httpd')).toContain('could not bind');
  expect(await sh('kill $(cat logs/httpd.pid); nc -z localhost 80 || echo stopped')).toBe('stopped\n');
});

it('httpd without -DFOREGROUND ends its container, and an event says why', async () => {
  const { lab, container, events } = await run('httpd', ['httpd']);
  while (container.isRunning) await lab.world.clock.sleep(5);
  expect([container.state.exitCode, events]).toEqual([0, [expect.stringContaining('-DFOREGROUND')]]);
});
