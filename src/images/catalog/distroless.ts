import type { ImageSpec, Layer } from '../image.ts';
import { words } from '../../linux/lib/index.ts';
import { busyboxLayer } from './base-layers.ts';

/** Each major version of Node.js, with its Debian releases. A repository without a suffix has the last one. */
const releases = [
  ['16.20.2', [11]],
  ['18.20.8', [11, 12]],
  ['20.20.2', [11, 12, 13]],
  ['22.23.2', [12, 13]],
  ['24.19.0', [12, 13]],
] as const;

const nonrootId = 65_532;

const nodeLayer: Layer = {
  '/etc/passwd': `root:x:0:0:root:/root:/sbin/nologin
nobody:x:65534:65534:nobody:/nonexistent:/sbin/nologin
nonroot:x:${nonrootId}:${nonrootId}:nonroot:/home/nonroot:/sbin/nologin\n`,
  '/etc/group': `root:x:0:\nnobody:x:65534:\ntty:x:5:\nstaff:x:50:\nnonroot:x:${nonrootId}:\n`,
  '/home/nonroot/': { owner: nonrootId, mode: 0o700 },
  '/nodejs/bin/node': { program: 'node' },
  '/root/': { owner: 0, mode: 0o700 },
  '/run/': '',
  '/tmp/': '',
  '/var/run': { link: '/run' },
};

/** The debug tags have BusyBox in a folder of its own. */
const debugLayer: Layer = Object.fromEntries(
  Object.entries(busyboxLayer)
    .filter(([path]) => path.startsWith('/bin/'))
    .map(([path, file]) => [path.replace('/bin/', '/busybox/'), file]),
);

/** gcr.io/distroless/nodejs…: no shell and no npm, and node is not on the PATH. */
export const distrolessImages: readonly ImageSpec[] = releases.flatMap(([version, debians]) =>
  debians.flatMap((debian) =>
    words('latest nonroot debug debug-nonroot').map((tag) => {
      const repository = `gcr.io/distroless/nodejs${Number.parseInt(version, 10)}`;
      const names = [
        `${repository}-debian${debian}:${tag}`,
        ...(debian === debians.at(-1) ? [`${repository}:${tag}`] : []),
      ];
      return { names, ...distrolessImage(version, debian, tag) };
    }),
  ),
);

function distrolessImage(version: string, debian: number, tag: string): Pick<ImageSpec, 'config' | 'layers'> {
  const isDebug = tag.startsWith('debug');
  const searchPath = `/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin${isDebug ? ':/busybox' : ''}`;
  const release = `PRETTY_NAME="Distroless, as simulated by Drydock"\nNAME="Debian GNU/Linux"\nID="debian"\nVERSION_ID="${debian}"\n`;
  return {
    config: {
      entrypoint: ['/nodejs/bin/node'],
      // The original has no NODE_VERSION. Here it decides which Node.js runs.
      environment: { PATH: searchPath, NODE_VERSION: version },
      ...(tag.endsWith('nonroot') ? { user: String(nonrootId), workingFolder: '/home/nonroot' } : { user: '0' }),
    },
    layers: [nodeLayer, { '/etc/os-release': release }, ...(isDebug ? [debugLayer] : [])],
  };
}
