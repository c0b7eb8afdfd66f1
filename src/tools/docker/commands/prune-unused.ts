import { flag } from '../../shared/index.ts';
import { type Docker, dockerCommand } from '../docker-command.ts';
import type { RemovedImage } from '../engine-answers.ts';
import { createAsker } from '../output/ask-user.ts';
import { filtersQuery } from '../output/format-rows.ts';
import { decimalSize } from '../output/human-units.ts';

type Kind = 'Containers' | 'Networks' | 'Volumes' | 'Images';
type Report = { readonly SpaceReclaimed?: number } & {
  readonly [K in Kind as `${K}Deleted`]?: readonly (string | RemovedImage)[] | null;
};

/** One kind of objects to remove, and how the warning names them. */
interface Sweep {
  readonly kind: Kind;
  readonly what: string;
  readonly filters?: readonly string[];
}

const common = {
  filter: flag.texts('Provide filter values (e.g. "label=<key>=<value>")'),
  force: flag.boolean('Do not prompt for confirmation', { short: 'f' }),
  ...flag.readBy({ prune }),
};
const allImages = flag.boolean('Remove all unused images, not just dangling ones', { short: 'a' });
const unused = 'not used by at least one container';
const containers: Sweep = { kind: 'Containers', what: 'all stopped containers' };
const images = (all: boolean): Sweep => ({
  kind: 'Images',
  what: all ? 'all images without at least one container associated to them' : 'all dangling images',
  filters: [`dangling=${!all}`],
});

/** The command prune of each group. */
export const pruneCommands = {
  container: dockerCommand({
    summary: 'Remove all stopped containers',
    flags: common,
    run: (docker, { prune }) => prune(docker, [containers]),
  }),
  image: dockerCommand({
    summary: 'Remove unused images',
    flags: { ...common, all: allImages },
    run: (docker, { all, prune }) => prune(docker, [images(all)]),
  }),
  network: dockerCommand({
    summary: 'Remove all unused networks',
    flags: common,
    run: (docker, { prune }) => prune(docker, [{ kind: 'Networks', what: `all custom networks ${unused}` }]),
  }),
  volume: dockerCommand({
    summary: 'Remove unused local volumes',
    flags: { ...common, all: flag.boolean('Remove all unused volumes, not just anonymous ones', { short: 'a' }) },
    run: (docker, { all, prune }) =>
      prune(docker, [
        {
          kind: 'Volumes',
          what: `${all ? 'all' : 'anonymous'} local volumes ${unused}`,
          filters: all ? ['all=true'] : [],
        },
      ]),
  }),
  system: dockerCommand({
    summary: 'Remove unused data',
    flags: { ...common, all: allImages, volumes: flag.boolean('Prune anonymous volumes') },
    run: (docker, { volumes, all, prune }) =>
      prune(docker, [
        containers,
        { kind: 'Networks', what: `all networks ${unused}` },
        ...(volumes ? [{ kind: 'Volumes', what: `all anonymous volumes ${unused}` } as const] : []),
        images(all),
      ]),
  }),
};

async function prune(
  { force, filter }: { readonly force: boolean; readonly filter: readonly string[] },
  docker: Docker,
  sweeps: readonly Sweep[],
): Promise<void> {
  if (!force) {
    const list =
      sweeps.length === 1 ? ` ${sweeps[0]?.what}.` : `:\n${sweeps.map(({ what }) => `  - ${what}\n`).join('')}`;
    const answer = await createAsker(docker)(
      `WARNING! This will remove${list}\nAre you sure you want to continue? [y/N] `,
    );
    if (answer.toLowerCase() !== 'y') return;
  }
  let bytes = 0;
  for (const { kind, filters = [] } of sweeps) {
    const report = await docker.engine.post<Report>(`/${kind.toLowerCase()}/prune`, {
      filters: filtersQuery([...filter, ...filters]),
    });
    const lines = (report[`${kind}Deleted`] ?? []).map((item) => {
      if (typeof item === 'string') return item;
      return item.Untagged ? `untagged: ${item.Untagged}` : `deleted: ${item.Deleted}`;
    });
    if (lines.length > 0) await docker.print(`Deleted ${kind}:`, ...lines, '');
    bytes += report.SpaceReclaimed ?? 0;
  }
  if (sweeps.some(({ kind }) => kind !== 'Networks'))
    await docker.print(`Total reclaimed space: ${decimalSize(bytes, 4)}`);
}
