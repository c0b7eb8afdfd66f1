import { computedStrategy } from '../define-resource.ts';
import type { KubernetesObject } from '../meta.ts';
import { column, nameColumn } from '../printers/columns.ts';
import { objectOf, text } from '../schema/open-api-parts.ts';
import { defineLabResource } from './define-lab-resource.ts';

/** A key that has changed since a container got its value. */
export interface StaleKey {
  readonly kind: 'ConfigMap' | 'Secret';
  readonly name: string;
  readonly key: string;
  /** file: the program read it at its start. init: an init container that has ended used it. */
  readonly use: 'variable' | 'subPath' | 'file' | 'init';
  /** The variable's name, or the file's path. */
  readonly target: string;
}

/** An image name that now stands for another image than the container runs. */
export interface StaleImage {
  readonly name: string;
  /** What gives the pod that image: a restart, a pull that its policy prevents, or a push or load from Docker. */
  readonly needs: 'restart' | 'pull' | 'push' | 'load';
}

/** Something that has changed since a pod started with it. The spec has either `config` or `image`. */
export interface StaleInput extends KubernetesObject {
  readonly spec: {
    readonly pod: { readonly namespace: string; readonly name: string; readonly uid: string };
    readonly container: string;
    readonly config?: StaleKey;
    readonly image?: StaleImage;
  };
}

const schema = objectOf('StaleInput is a key or an image that has changed since a running pod started with it.', {
  spec: objectOf('The container, and either config or image.', {
    pod: objectOf('The pod.', { namespace: text(), name: text(), uid: text() }),
    container: text(),
    config: objectOf('A key of a ConfigMap or a Secret. Its value is never shown.', {
      kind: text(),
      name: text(),
      key: text(),
      use: text('variable, subPath, file (read at the start) or init (used by an init container).'),
      target: text("The variable's name, or the file's path."),
    }),
    image: objectOf('An image name that now stands for another image.', {
      name: text(),
      needs: text('What gives the pod that image: restart, pull, push or load.'),
    }),
  }),
});

/** The pods that are older than their inputs. */
export const staleInputs = defineLabResource<StaleInput>({
  resource: 'staleinputs',
  kind: 'StaleInput',
  openApi: schema,
  verbs: ['get', 'list', 'watch'],
  computed: true,
  columns: [
    nameColumn,
    column('Input', 'string', 'What has changed.', ({ spec: { config, image } }) =>
      config === undefined ? `image ${image?.name}` : `${config.kind} ${config.name}, key ${config.key}`,
    ),
  ],
  strategy: computedStrategy(),
});
