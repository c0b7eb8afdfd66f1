import { type SignalNote, signalNotesHeader } from '../../../kubernetes/api/index.ts';
import { placeholderWarning, encodeText } from '../../../base/index.ts';
import { findPlaceholder } from '../../../images/index.ts';
import { parseSignal } from '../../../linux/kernel/index.ts';
import type { DockerContainer } from '../containers/docker-container.ts';
import { refuse } from '../docker-error.ts';
import { type Engine, engineMachine } from '../engine.ts';
import { timeText } from '../identifiers.ts';
import { sizeOf } from '../images/oci-image.ts';
import { createRequest } from '../run-config.ts';
import type { ApiCall, Routes } from './api-call.ts';
import { detailsOf, summaryOf } from './container-view.ts';
import { sharedPortWarnings } from '../containers/published-ports.ts';
import { creationWarnings, parameterWarnings } from './dropped-options.ts';
import { filtersOf, fitsName, listFilter, untilMsOf } from './list-filter.ts';

const graceSeconds = { usual: 10, max: 86_400 };
const statsMs = 1000;

export const containerRoutes: Routes = {
  'GET /containers/json': listContainers,
  async 'POST /containers/create'(engine, call) {
    const { containers, images, hub } = engine;
    const sent = await call.body((json) => json);
    const request = createRequest(sent, 'the body');
    const name = call.text('name').replace(/^\//, '');
    // A damaged image is reported when the container starts.
    const placeholder = await hub.toNodeImage(images.get(request.Image)).then(findPlaceholder, () => undefined);
    const limits = placeholder === undefined ? [] : [placeholderWarning(placeholder)];
    const { id, record } = await containers.create(name, request, images.get(request.Image));
    limits.push(...(await sharedPortWarnings(engine, record)));
    call.send(201, { Id: id, Warnings: [...parameterWarnings(call), ...creationWarnings(sent, request), ...limits] });
  },
  async 'POST /containers/prune'(engine, call) {
    const stopped = selected(engine, call).filter(({ isRunning }) => !isRunning);
    let bytes = 0;
    for (const container of stopped) {
      bytes += await container.sizeBytes().catch(() => 0); // damaged files must not keep it
      await engine.containers.remove(container, { force: false, volumes: false });
    }
    return { ContainersDeleted: stopped.map(({ id }) => id), SpaceReclaimed: bytes };
  },
  'GET /containers/*/json': (engine, _, name) => detailsOf(engine, engine.containers.get(name)),
  'POST /containers/*/start'({ containers }, call, name) {
    const container = containers.get(name);
    return container.isRunning ? call.send(304) : container.start();
  },
  'POST /containers/*/stop'({ containers }, call, name) {
    const container = containers.get(name);
    return container.isRunning
      ? container.stop(graceMsOf(container, call), signalOf(call), notesTo(call))
      : call.send(304);
  },
  'POST /containers/*/restart': ({ containers }, call, name) =>
    containers.get(name).restart(graceMsOf(containers.get(name), call), signalOf(call), notesTo(call)),
  'POST /containers/*/kill': ({ containers }, call, name) =>
    containers.get(name).kill(signalOf(call) ?? 'KILL', notesTo(call)),
  'POST /containers/*/rename'({ containers }, call, name) {
    const container = containers.get(name);
    containers.checkNewName(call.text('name'));
    container.record.name = call.text('name');
    if (container.task !== undefined) container.joinNetworks();
    return container.changed('rename');
  },
  'DELETE /containers/*': ({ containers }, call, name) =>
    containers.remove(containers.get(name), { force: call.flag('force'), volumes: call.flag('v') }),
  'GET /containers/*/top'({ containers }, _, name) {
    const { processes, spec } = containers.get(name).runningTask.system;
    const rows = processes.map(({ pid, parent, args }) =>
      [spec.user.uid, pid, parent?.pid ?? 0, args.join(' ')].map(String),
    );
    return { Titles: ['UID', 'PID', 'PPID', 'CMD'], Processes: rows };
  },
  async 'GET /containers/*/stats'({ containers, around: { world } }, call, name) {
    const container = containers.get(name);
    const isStream = !call.query.has('stream') || call.flag('stream');
    const cpuStats = () => ({
      cpu_usage: { total_usage: Math.round((container.task?.system.stats().cpuMs ?? 0) * 1e6) },
      system_cpu_usage: Math.round(world.clock.elapsedMs() * 1e6 * engineMachine.cpus),
      online_cpus: engineMachine.cpus,
    });
    let before = cpuStats();
    // A rate needs two samples.
    if (!isStream && !call.flag('one-shot') && container.task !== undefined) await world.clock.sleep(statsMs);
    for (; ; await world.clock.sleep(statsMs)) {
      const { system } = container.task ?? {};
      const now = cpuStats();
      await call.progress({
        id: container.id,
        name: `/${container.record.name}`,
        read: timeText(world.clock.nowMs()),
        pids_stats: { current: system?.processes.length ?? 0 },
        cpu_stats: now,
        precpu_stats: before,
        memory_stats: {
          usage: system?.stats().memoryBytes ?? 0,
          limit: container.record.host.Memory || engineMachine.memoryBytes,
        },
      });
      if (!isStream) return;
      before = now;
    }
  },
};

/** The containers that the call's query asks for. */
export async function listContainers(engine: Engine, call: ApiCall): Promise<readonly object[]> {
  const limit = Math.max(0, call.number('limit') ?? 0);
  const withStopped = call.flag('all') || limit > 0 || 'status' in filtersOf(call);
  const listed = selected(engine, call).filter(({ isRunning }) => withStopped || isRunning);
  const summaries: object[] = [];
  for (const container of listed.slice(0, limit || undefined))
    summaries.push({ ...summaryOf(engine, container), ...(call.flag('size') && (await sizesOf(engine, container))) });
  return summaries;
}

const selected = ({ containers, images, bridges, around }: Engine, call: ApiCall) =>
  containers.all.filter(
    listFilter<DockerContainer>(call, ({ record }) => record.config.Labels, {
      id: ({ id }, value) => id.startsWith(value),
      name: ({ record }, value) => fitsName(value, record.name) || fitsName(value, `/${record.name}`),
      status: ({ record }, value) => record.state === value,
      exited: ({ record }, value) => record.state === 'exited' && String(record.exitCode) === value,
      health: ({ health }, value) => (health?.Status ?? 'none') === value,
      before: ({ record }, value) => record.createdMs < containers.get(value).record.createdMs,
      since: ({ record }, value) => record.createdMs > containers.get(value).record.createdMs,
      until: ({ record }, value) => record.createdMs < untilMsOf(value, around.world.clock.nowMs()),
      publish: ({ ports }, value) => ports.some(({ hostPort }) => hostPort === Number.parseInt(value, 10)),
      ancestor: ({ record }, value) => record.imageId === images.find(value)?.id,
      network: ({ record }, value) => Object.hasOwn(record.networks, bridges.find(value)?.Name ?? ''),
      volume: (container, value) => containers.withVolume(value).includes(container),
    }),
  );

async function sizesOf({ images }: Engine, container: DockerContainer): Promise<object> {
  const bytes = await container.sizeBytes();
  return { SizeRw: bytes, SizeRootFs: bytes + sizeOf(images.get(container.record.imageId)) };
}

function signalOf(call: ApiCall) {
  const name = call.text('signal');
  return name === '' ? undefined : (parseSignal(name) ?? refuse(400, `invalid signal: ${name}`));
}

function graceMsOf({ record }: DockerContainer, call: ApiCall): number {
  const seconds = call.number('t') ?? record.config.StopTimeout ?? graceSeconds.usual;
  return 1000 * (seconds < 0 ? graceSeconds.max : Math.min(seconds, graceSeconds.max));
}

/** Sends notes to a client that has asked for them. Docker's own clients expect an empty answer. */
function notesTo(call: ApiCall): (note: SignalNote) => void {
  return (note) => {
    if (call.request.headers[signalNotesHeader] === undefined) return;
    const line = encodeText(`${JSON.stringify({ note })}\n`);
    call
      .stream()
      .write(line)
      .catch(() => undefined); // the client may have left
  };
}
