import { toYaml } from '../../../formats/index.ts';
import { fromJson, TemplateError, Templates } from '../../../formats/template/index.ts';
import { type Command, defineSubcommand, flag, printResult, UsageError } from '../../../linux/lib/index.ts';
import { findById, type ListedPod, listContainers, listPods, type PodContainer } from './cri-listing.ts';
import type { NodeAccess } from './node-access.ts';

/** crictl inspect and inspectp. They show those of containerd's fields that the lab's runtime has. */
export function inspectCommands(node: NodeAccess): Readonly<Record<string, Command>> {
  return {
    inspect: inspect('Show the details of containers', 'CONTAINER-ID...', (id) =>
      containerDetails(findById(listContainers(node), id, 'container')),
    ),
    inspectp: inspect('Show the details of pod sandboxes', 'POD-ID...', (id) =>
      podDetails(findById(listPods(node), id, 'pod')),
    ),
  };
}

const inspect = (summary: string, usage: string, detailsOf: (id: string) => object): Command =>
  defineSubcommand({
    summary,
    usage,
    helpFlags: '-h',
    flags: {
      format: flag.text('-o --output FORMAT', 'json (default), yaml or go-template'),
      template: flag.text('--template TEMPLATE', 'The template for go-template, such as {{.info.pid}}'),
    },
    run(process, { format = 'json', template = '' }, ids) {
      if (ids.length === 0) throw new UsageError('ID cannot be empty');
      const all = ids.map(detailsOf);
      const json = JSON.stringify(all.length === 1 ? all[0] : all, undefined, 2);
      if (format === 'json') return printResult(process, json);
      if (format === 'yaml') return printResult(process, toYaml(JSON.parse(json)).trimEnd());
      if (format !== 'go-template')
        throw new UsageError(`--output should be json, yaml or go-template, not '${format}'`);
      return printResult(
        process,
        [JSON.parse(json)].flat().map((details) => render(template, details)),
      );
    },
  });

function render(template: string, details: unknown): string {
  try {
    const templates = new Templates({ missingKey: 'error' });
    templates.parse('', template);
    return templates.execute('', fromJson(details));
  } catch (error) {
    throw error instanceof TemplateError ? new UsageError(error.message) : error;
  }
}

function containerDetails(container: PodContainer): object {
  const { id, name, attempt, pod, config } = container;
  return {
    info: {
      pid: container.pid,
      runtimeSpec: {
        process: {
          args: container.command,
          env: Object.entries(config?.environment ?? {}).map((pair) => pair.join('=')),
        },
      },
      runtimeType: 'drydock',
      sandboxID: pod.id,
    },
    status: {
      createdAt: timestamp(container.createdAtMs),
      exitCode: container.exitCode ?? 0,
      finishedAt: timestamp(container.finishedAtMs),
      id,
      image: { image: container.image },
      imageRef: container.imageId,
      labels: container.labels,
      logPath: config ? `/var/log/pods/${pod.namespace}_${pod.name}_${pod.uid}/${name}/${attempt}.log` : '',
      message: container.message ?? '',
      metadata: { attempt, name },
      mounts: (config?.mounts ?? []).map(({ containerPath, readOnly }) => ({
        containerPath,
        hostPath: config?.hostPathOf?.(containerPath),
        readonly: readOnly,
      })),
      reason: container.reason ?? '',
      startedAt: timestamp(container.startedAtMs),
      state: `CONTAINER_${container.state.toUpperCase()}`,
    },
  };
}

function podDetails({ id, name, namespace, uid, labels, ip, createdAtMs, isReady }: ListedPod): object {
  return {
    status: {
      createdAt: timestamp(createdAtMs),
      id,
      labels,
      metadata: { attempt: 0, name, namespace, uid },
      network: { ip },
      state: isReady ? 'SANDBOX_READY' : 'SANDBOX_NOTREADY',
    },
  };
}

const timestamp = (timeMs: number | undefined): string =>
  timeMs === undefined ? '0001-01-01T00:00:00Z' : new Date(timeMs).toISOString();
