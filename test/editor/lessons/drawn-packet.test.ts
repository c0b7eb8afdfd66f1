// @module-tag virtual-time
import { expect, it, vi } from 'vitest';
import { playLesson } from '../../../scripts/lesson/play-lesson.ts';
import { until } from '../../../scripts/lesson/until.ts';
import { act, type Desk } from '../../../src/editor/extension/course/player/player.ts';
import { askForPacket, packetTitle } from '../../../src/editor/extension/views/why/graph-packet.ts';
import { type PacketTrace, resourceRefs } from '../../../src/kubernetes/api/index.ts';
import { buildProgram } from '../../support/program.ts';

vi.setConfig({ testTimeout: 300_000 });
const program = await buildProgram();

function drawnPacket({ client, sessions: [session] }: Desk): Promise<PacketTrace> {
  return client.resource(resourceRefs.PacketTrace).get({ name: session.state.progress.found['packet']?.name ?? '' });
}

async function untilDrawn(desk: Desk, wanted: string): Promise<void> {
  let title = '';
  const isDrawn = async (): Promise<boolean> => {
    title = packetTitle(await drawnPacket(desk));
    return title === wanted;
  };
  await until(() => `the graph draws ${title}, not ${wanted}`, isDrawn);
}

it('service-types: draws the last request to the node port, also after the tick, under the address that was called', async () => {
  const finished = 'the step was looked at';
  const afterStep = async (played: Desk): Promise<void> => {
    const desk = { ...played, typed: undefined };
    const { step, progress } = desk.sessions[0].state;
    if (step.id !== 'every-node') return;
    const port = progress.found['web']?.values['spec.ports.0.nodePort'];
    await untilDrawn(desk, `client → 172.18.0.4:${port}`);

    const calls = [`172.18.0.3:${port}`, 'web'].map((address) => `kubectl exec client -- curl -sS http://${address}`);
    await act(
      desk,
      calls.map((run) => ({ run })),
      [],
    );
    await untilDrawn(desk, `client → 172.18.0.3:${port}`);

    const again = await askForPacket(desk.client, (await drawnPacket(desk)).spec);
    expect([packetTitle(again), again.status?.verdict]).toEqual([`client → 172.18.0.3:${port}`, 'Delivered']);
    throw new Error(finished);
  };
  await expect(playLesson('service-types', { program, afterStep })).rejects.toThrow(finished);
});
