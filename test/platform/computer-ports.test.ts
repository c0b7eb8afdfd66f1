import { once } from 'node:events';
import { type AddressInfo, createServer } from 'node:net';
import { expect, it, onTestFinished, vi } from 'vitest';
import { checkPort, ComputerPorts, type PortNeighbours, SocketError } from '../../src/platform/index.ts';
import { realSockets } from '../../src/platform/real/index.ts';
import { createSimulatedWorld } from '../../src/platform/simulated/index.ts';

const ignore = (): void => undefined;
const onUnix: PortNeighbours = {
  hasPrivilegedPorts: true,
  findLab: async (port) => (port === 81 ? 'My lab' : undefined),
};

function setUp() {
  const world = createSimulatedWorld(1);
  const isOpen = (port: number): Promise<boolean> => world.sockets.isListening('127.0.0.1', port);
  return { ...world, isOpen, ports: new ComputerPorts(world, onUnix) };
}

it.each([
  [80, { cause: 'Program' }],
  [81, { cause: 'Lab', lab: 'My lab' }],
])('names the holder of port %d, opens the port once it is free, and then rests', async (port, holder) => {
  const { ports, sockets, clock } = setUp();
  const other = await sockets.listen(port, ignore);
  const onChange = vi.fn();
  const claim = await ports.claim(port, ignore, onChange);
  await clock.advance(10_000);
  expect([claim.problem, ports.openPorts, onChange.mock.calls]).toEqual([{ port, ...holder }, [], []]);

  other.dispose();
  await clock.advance(2000);
  expect([claim.problem, ports.openPorts, onChange.mock.calls]).toEqual([undefined, [port], [[]]]);
  const calls = [vi.spyOn(sockets, 'listen'), vi.spyOn(sockets, 'isListening')];
  await clock.advance(3_600_000);
  for (const call of calls) expect(call).not.toHaveBeenCalled();
});

it('gives a port to the next claim of the same lab, and never to one that was disposed', async () => {
  const { ports, clock } = setUp();
  const [first, second, third] = await Promise.all([1, 2, 3].map(() => ports.claim(80, ignore)));
  expect([third?.problem, await ports.findProblem(80)]).toEqual([{ port: 80, cause: 'SameLab' }, undefined]);
  second?.dispose();
  first?.dispose();
  await clock.advance(2000);
  expect([third?.problem, ports.openPorts]).toEqual([undefined, [80]]);
});

it('holds no port while it is released, and afterwards gets the same ones as they are free', async () => {
  const { ports, sockets, clock, isOpen } = setUp();
  const taken = await ports.claim(80, ignore);
  const picked = await ports.claim(0, ignore);
  const opening = ports.claim(82, ignore);
  await ports.setReleased(true);
  await Promise.all([opening, ports.claim(83, ignore), clock.advance(60_000)]);
  expect(await Promise.all([80, picked.port, 82, 83].map(isOpen))).toEqual([false, false, false, false]);
  expect(await ports.findProblem(80)).toEqual({ port: 80, cause: 'Released' });

  const usersApp = await sockets.listen(80, ignore);
  await ports.setReleased(false);
  expect([taken.problem?.cause, ports.openPorts]).toEqual(['Program', [picked.port, 82, 83]]);
  usersApp.dispose();
  await clock.advance(2000);
  expect(ports.openPorts).toContain(80);
});

it.each([
  { port: 80, isUnix: true, hasListener: false, cause: 'Privileged' },
  { port: 80, isUnix: false, hasListener: false, cause: 'Reserved' },
  { port: 80, isUnix: false, hasListener: true, cause: 'Program' },
  { port: 4100, isUnix: false, hasListener: false, cause: 'Reserved' },
])('explains EACCES: %j', async ({ port, isUnix, hasListener, cause }) => {
  const { sockets } = setUp();
  if (hasListener) await sockets.listen(port, ignore);
  const forbidding = { ...sockets, listen: () => Promise.reject(new SocketError('EACCES', 'forbidden')) };
  expect(await checkPort(forbidding, { ...onUnix, hasPrivilegedPorts: isUnix }, port)).toEqual({ port, cause });
});

it('opens a port that a program has at 0.0.0.0, as Windows and macOS allow, and reports that program', async () => {
  const { sockets, clock } = setUp();
  const ports = new ComputerPorts({ clock, sockets: { ...sockets, isListening: async (at) => at === '127.0.0.1' } });
  const { problem } = await ports.claim(5000, ignore);
  expect([problem, ports.openPorts]).toEqual([{ port: 5000, cause: 'SharedIpv4' }, [5000]]);
});

it('finds a real program at ::1, and notices that it has ended', async ({ skip }) => {
  const other = createServer((socket) => socket.destroy()).listen(0, '::1');
  await once(other, 'listening').catch(() => skip('this computer has no ::1'));
  const { port } = other.address() as AddressInfo;
  const { clock } = setUp();
  const ports = new ComputerPorts({ clock, sockets: realSockets });
  const claim = await ports.claim(port, ignore);
  onTestFinished(() => claim.dispose());
  expect([claim.problem, ports.openPorts]).toEqual([{ port, cause: 'SharedIpv6' }, [port]]);
  await once(other.close(), 'close');
  expect(await ports.findProblem(port)).toBeUndefined();
});
