import { baseName, type FileSystem, parseSignal, resolvePath } from '../../../containers/index.ts';
import type { DockerContainer } from '../containers/docker-container.ts';
import { refuse } from '../docker-error.ts';
import { type Engine, engineMachine } from '../engine.ts';
import { changesOf, copyOf, emptyTree } from '../files/file-tree.ts';
import { readTar, writeTar } from '../files/tar-archive.ts';
import { timeText } from '../identifiers.ts';
import { sizeOf } from '../images/oci-image.ts';
import { createRequest, warningsOf } from '../run-config.ts';
import type { ApiCall, Routes } from './api-call.ts';
import { detailsOf, summaryOf } from './container-view.ts';
import { filtersOf, fitsName, listFilter, untilMsOf } from './list-filter.ts';

const graceSeconds = { usual: 10, max: 86_400 };
const statsMs = 1000;
const changeKinds = { changed: 0, added: 1, deleted: 2 };
/** The bits of Go's FileMode. */
const kindBits = { file: 0, device: 0, folder: 2 ** 31, link: 2 ** 27 };

export const containerRoutes: Routes = {
  async 'GET /containers/json'(engine, call) {
    const limit = Math.max(0, call.number('limit') ?? 0);
    const withStopped = call.flag('all') || limit > 0 || 'status' in filtersOf(call);
    const listed = selected(engine, call)
      .filter(({ isRunning }) => withStopped || isRunning)
      .slice(0, limit || undefined);
    const summaries: object[] = [];
    for (const container of listed)
      summaries.push({
        ...summaryOf(engine, container),
        ...(call.flag('size') ? await sizesOf(engine, container) : {}),
      });
    return summaries;
  },
  async 'POST /containers/create'({ containers, images }, call) {
    const request = await call.body(createRequest);
    const { id } = await containers.create(
      call.text('name').replace(/^\//, ''),
      request,
      images.get(request.Image),
      call.folders,
    );
    call.send(201, { Id: id, Warnings: warningsOf(request) });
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
    return container.isRunning ? container.stop(graceMsOf(container, call), signalOf(call)) : call.send(304);
  },
  'POST /containers/*/restart': ({ containers }, call, name) =>
    containers.get(name).restart(graceMsOf(containers.get(name), call), signalOf(call)),
  'POST /containers/*/kill': ({ containers }, call, name) => containers.get(name).kill(signalOf(call) ?? 'KILL'),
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
  async 'GET /containers/*/changes'({ containers, images, format, around }, _, name) {
    const container = containers.get(name);
    const image = copyOf(await format.treeOf(images.get(container.record.imageId)));
    const changes: object[] = [];
    for (const { path, node } of await container.changes()) {
      const kind = node === undefined ? 'deleted' : image.find(`/${path}`, false) ? 'changed' : 'added';
      changes.push({ Path: `/${path}`, Kind: changeKinds[kind] });
      await around.pause();
    }
    return changes;
  },
  async 'GET /containers/*/export'({ containers, around }, call, name) {
    const root = await containers.get(name).withFiles(async (files) => files.rootVolume.root);
    for await (const chunk of writeTar(changesOf(root), around.pause))
      await call.stream('application/x-tar').write(chunk);
  },
  async 'HEAD /containers/*/archive'({ containers }, call, name) {
    containers.get(name).touch(call.folders);
    await containers.get(name).withFiles(async (files) => describePath(files, call, name));
    call.send(200);
  },
  async 'GET /containers/*/archive'({ containers, around }, call, name) {
    containers.get(name).touch(call.folders);
    const { node, path } = await containers.get(name).withFiles(async (files) => describePath(files, call, name));
    const entries = function* () {
      yield { path, node };
      if (node.kind === 'folder') yield* changesOf(node, emptyTree, `${path}/`);
    };
    for await (const chunk of writeTar(entries(), around.pause)) await call.stream('application/x-tar').write(chunk);
  },
  async 'PUT /containers/*/archive'({ containers, around }, call, name) {
    const container = containers.get(name);
    container.touch(call.folders);
    await container.changed('extract-to-dir');
    await container.withFiles((files) => {
      describePath(files, call, name);
      const { node, path: folder } = files.get(resolvePath('/', call.text('path')));
      if (node.kind !== 'folder') refuse(400, 'extraction point is not a directory');
      return readTar(call.chunks, files, around.pause, { folder });
    });
    call.send(200);
  },
};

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

/** Finds the path of `docker cp`, and describes it in a header. Returns its name in an archive. */
function describePath(files: FileSystem, call: ApiCall, container: string) {
  const asked = call.text('path');
  const place = resolvePath('/', asked);
  const node = files.find(place, /\/\.?$/.test(asked))?.node;
  if (node === undefined || node.kind === 'device')
    return refuse(404, `Could not find the file ${asked} in container ${container}`);
  const path = asked.endsWith('/.') || place === '/' ? '.' : baseName(place);
  const stat = {
    name: path,
    size: node.kind === 'file' ? node.lengthBytes : 0,
    mode: kindBits[node.kind] + (node.kind === 'link' ? 0o777 : node.mode & 0o777),
    mtime: timeText(node.modifiedAtMs),
    linkTarget: node.kind === 'link' ? (files.find(place)?.path ?? node.target) : '',
  };
  call.response.setHeader('X-Docker-Container-Path-Stat', Buffer.from(JSON.stringify(stat)).toString('base64'));
  return { node, path };
}
