import type { ContainerSummary, DockerOverview, LayerStack, Pod } from '../../../../src/kubernetes/api/index.ts';

export const stack = (id: string, more: Partial<LayerStack> = {}): LayerStack => ({
  ...{ id, digest: `sha256:${id}`, isImage: true, isFromCatalog: false, names: [id], namesOnNodes: [] },
  layers: [{ instruction: 'COPY app.js .', sizeBytes: 2048, isShared: false }],
  ...more,
});

export const container = (name: string, image: string, more: Partial<ContainerSummary> = {}): ContainerSummary => ({
  ...{ name, image, imageId: image, command: 'node app.js', state: 'running', exitCode: 0, networks: ['bridge'] },
  ...{ openPorts: [], loopbackPorts: [], ports: [], mounts: [], ownLayer: { files: [], hasMore: false } },
  ...more,
});

export const overview = (parts: Partial<DockerOverview['status']>): DockerOverview['status'] => ({
  ...{ stacks: [], omittedImages: 0, pushed: [], containers: [], networks: [], volumes: [] },
  ...parts,
});

/** Without a stack's id, its node does not have the image. */
export const podWith = (name: string, nodeName: string, image: string, id?: string, reason = 'ErrImagePull') =>
  ({
    metadata: { name },
    spec: { nodeName, containers: [{ name: 'app', image }] },
    status: {
      containerStatuses: [
        { name: 'app', imageID: id ? `repository@sha256:${id}` : '', state: id ? {} : { waiting: { reason } } },
      ],
    },
  }) as unknown as Pod;

const fromCatalog = (name: string) => stack(name, { isFromCatalog: true, pulledAs: name });
const cached = (instruction: string) =>
  ({ instruction, sizeBytes: 9000, isShared: false, lastBuild: 'cached' }) as const;

/** Two versions of an app. The first is pushed, and the second is published on a wrong port. */
export const twoBuilds = overview({
  stacks: [
    stack('kubia:v2', {
      base: 'common',
      layers: [
        { ...cached('COPY app.js .'), lastBuild: 'built' },
        { instruction: 'CMD ["node", "app.js"]', isShared: false, lastBuild: 'built' },
      ],
    }),
    stack('kubia:v1', { base: 'common', names: ['kubia:v1', 'me/kubia:v1'] }),
    fromCatalog('node:24'),
    fromCatalog('alpine:latest'),
    stack('common', {
      base: 'node:24',
      isImage: false,
      names: [],
      layers: ['COPY package.json .', 'RUN npm ci'].map(cached),
    }),
  ],
  pushed: [{ name: 'me/kubia:v1', digest: 'sha256:kubia:v1' }],
  containers: [
    container('new', 'kubia:v2', { openPorts: [8080], ports: [{ hostPort: 4200, containerPort: 80 }] }),
    container('old', 'kubia:v1', {
      openPorts: [8080],
      ports: [{ hostPort: 4100, containerPort: 8080 }],
      ownLayer: { files: [{ path: '/memo.txt', change: 'added' }], hasMore: false },
      mounts: [{ type: 'volume', source: 'notes', target: '/data' }],
    }),
    container('box', 'alpine:latest', { state: 'stopped', exitCode: 137, project: 'shop', networks: ['shop_default'] }),
  ],
  networks: ['shop_default'],
  volumes: ['notes'],
});

const thirty = Array.from({ length: 30 }, (_, index) => `registry.example.com/team/service-${index}:1.0`);

/** 30 images and 30 containers, with long names. */
export const crowded = overview({
  stacks: [...thirty.map((name) => stack(name, { base: 'node:24' })), fromCatalog('node:24')],
  containers: thirty.map((image, index) =>
    container(`a-long-project-service-${index}-1`, image, {
      openPorts: [8080],
      ports: [{ hostPort: 50_000 + index, containerPort: 8080 }],
    }),
  ),
});
