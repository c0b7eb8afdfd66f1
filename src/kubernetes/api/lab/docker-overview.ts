import { computedStrategy } from '../define-resource.ts';
import type { KubernetesObject } from '../meta.ts';
import { ageColumn, nameColumn } from '../printers/columns.ts';
import { flag, int64, listOf, objectOf, plainObject, text, texts } from '../schema/open-api-parts.ts';
import { defineLabResource } from './define-lab-resource.ts';

/** One instruction of an image's history. The schema below describes the fields of this file's types. */
export interface ImageLayer {
  readonly instruction: string;
  readonly sizeBytes?: number | undefined;
  readonly isShared: boolean;
  readonly lastBuild?: 'cached' | 'built' | undefined;
}

/** The layers that an image adds to its base, or that several images have in common. */
export interface LayerStack {
  readonly id: string;
  readonly digest: string;
  readonly base?: string | undefined;
  readonly isImage: boolean;
  readonly isFromCatalog: boolean;
  readonly names: readonly string[];
  readonly formerName?: string | undefined;
  readonly pulledAs?: string | undefined;
  readonly namesOnNodes: readonly string[];
  readonly layers: readonly ImageLayer[];
}

/** What a container has changed in the files of its image. */
export interface OwnLayer {
  readonly files: readonly { readonly path: string; readonly change: 'added' | 'changed' | 'deleted' }[];
  readonly hasMore: boolean;
}

/** A Docker container, as the graph draws it. */
export interface ContainerSummary {
  readonly name: string;
  readonly image: string;
  readonly imageId: string;
  readonly command: string;
  readonly state: 'created' | 'running' | 'restarting' | 'stopped' | 'exited';
  readonly exitCode: number;
  readonly project?: string | undefined;
  readonly networks: readonly string[];
  readonly openPorts: readonly number[];
  readonly loopbackPorts: readonly number[];
  readonly ports: readonly { readonly hostPort: number; readonly containerPort: number }[];
  readonly mounts: readonly { readonly type: string; readonly source: string; readonly target: string }[];
  readonly ownLayer?: OwnLayer | undefined;
}

/** All of the lab's Docker at one moment. */
export interface DockerOverview extends KubernetesObject {
  readonly status: {
    readonly stacks: readonly LayerStack[];
    readonly omittedImages: number;
    readonly pushed: readonly { readonly name: string; readonly digest: string }[];
    readonly containers: readonly ContainerSummary[];
    readonly networks: readonly string[];
    readonly volumes: readonly string[];
  };
}

const layer = plainObject({
  instruction: text('The line of the Dockerfile, shortened, with passwords masked.'),
  sizeBytes: int64('Absent if the instruction only changes a setting.'),
  isShared: flag('True if another stack has a layer with the same digest.'),
  lastBuild: text('cached or built, if the last build since the start of the lab has used it.'),
});

const stack = plainObject({
  id: text('The id that docker images -a shows for its top layer.'),
  digest: text('The digest of its manifest.'),
  base: text('The id of the stack below it.'),
  isImage: flag('False for layers that only other images use.'),
  isFromCatalog: flag("True for one of the lab's own images."),
  names: texts('Its names, with their tags.'),
  formerName: text('A name that a newer image has taken.'),
  pulledAs: text('The name under which it came from the registry.'),
  namesOnNodes: texts('The names under which it is loaded into the nodes.'),
  layers: listOf('The lowest comes first.', layer),
});

const container = plainObject({
  name: text(),
  image: text('The image, as docker run named it, or its id if the name has moved on.'),
  imageId: text('The id of its stack.'),
  command: text('Shortened, with passwords masked.'),
  state: text('created, running, restarting, stopped (by the user or the lab) or exited (by itself).'),
  exitCode: int64(),
  project: text('Its Compose project.'),
  networks: texts(),
  openPorts: listOf('The TCP ports that others can connect to.', int64()),
  loopbackPorts: listOf('The TCP ports that are open only at 127.0.0.1.', int64()),
  ports: listOf('The published ports.', plainObject({ hostPort: int64(), containerPort: int64() })),
  mounts: listOf(
    'Its volumes and folders.',
    plainObject({
      type: text('volume, bind or tmpfs.'),
      source: text('The name of the volume or folder. Empty if it has none.'),
      target: text(),
    }),
  ),
  ownLayer: objectOf('Its changed files. They are read in the background, so only a watch has the latest.', {
    files: listOf('The first ones.', plainObject({ path: text(), change: text('added, changed or deleted.') })),
    hasMore: flag(),
  }),
});

/** What the graph's Docker tab watches. The lab computes it only on request. */
export const dockerOverviews = defineLabResource<DockerOverview>({
  kind: 'DockerOverview',
  resource: 'dockeroverviews',
  openApi: objectOf("DockerOverview is what the graph draws of the lab's Docker. There is one once Docker is used.", {
    status: objectOf('What Docker has.', {
      stacks: listOf('The images. The newest comes first.', stack),
      omittedImages: int64('How many older images are left out.'),
      pushed: listOf('What was pushed to the registry.', plainObject({ name: text(), digest: text() })),
      containers: listOf('The newest comes first. Steps of builds are left out.', container),
      networks: texts('The user-defined networks.'),
      volumes: texts('The named volumes.'),
    }),
  }),
  verbs: ['get', 'list', 'watch'],
  computed: true,
  columns: [nameColumn, ageColumn],
  strategy: computedStrategy(),
});
