import type { Disposable } from '../../../base/index.ts';
import type { Pod } from '../../../kubernetes/api/index.ts';
import { objectKey } from '../../../kubernetes/client/index.ts';
import type { NodeSettings } from '../node/node-status.ts';
import { mirroredComponent, type StaticPod, staticPodKey } from '../node/static-pods.ts';
import { type FilePodState, filePodState } from './file-pod-state.ts';
import { type FilePod, FilePods, type FilePodSources } from './file-pods.ts';
import { type Mirrored, type MirrorOptions, MirrorPods } from './mirror-pods.ts';

interface StaticOptions {
  readonly node: NodeSettings;
  readonly staticPods?: readonly StaticPod[];
  readonly onFilePodsChanged?: () => void;
}

/** The static pods of a node: the lab's built-in components, the pods of manifests, and the mirror pods of both. */
export class StaticPodManager implements Disposable {
  components: readonly StaticPod[];
  /** Most nodes never have any. */
  files: FilePods | undefined;
  private mirrors: MirrorPods | undefined;
  private readonly options: StaticOptions;
  private readonly sources: Omit<FilePodSources, 'onChange'>;

  constructor(options: StaticOptions, sources: Omit<FilePodSources, 'onChange'>) {
    this.options = options;
    this.sources = sources;
    this.components = options.staticPods ?? [];
  }

  /** Call this when the Node is registered and its pods are listed. */
  startMirrors(api: Omit<MirrorOptions, 'find' | 'nodeName' | 'onRefusalChanged'>, bootedAtMs: number): void {
    const { node, onFilePodsChanged } = this.options;
    const find = (key: string): Mirrored | undefined => {
      const component = this.findComponent(key);
      return component ? mirroredComponent(component, node, bootedAtMs) : this.files?.mirrored(key);
    };
    this.mirrors = new MirrorPods({ ...api, nodeName: node.name, find, onRefusalChanged: onFilePodsChanged });
    this.setComponents(this.components);
  }

  mirrorChanged(mirror: Pod): void {
    this.mirrors?.sync(objectKey(mirror));
  }

  setComponents(components: readonly StaticPod[]): void {
    this.components = components;
    const keys = components.map((pod) => staticPodKey(pod, this.options.node.name));
    this.mirrors?.syncAll([...keys, ...(this.files?.drivers.keys() ?? [])]);
  }

  findComponent(key: string): StaticPod | undefined {
    return this.components.find((pod) => staticPodKey(pod, this.options.node.name) === key);
  }

  /** `previous`: those of the kubelet before this one. */
  setFilePods(pods: Iterable<FilePod>, previous?: FilePods): void {
    const onChange = (key: string): void => {
      this.mirrors?.sync(key);
      this.options.onFilePodsChanged?.();
    };
    this.files ??= new FilePods({ ...this.sources, onChange }, previous);
    this.files.set(pods);
  }

  filePodStates(): Promise<readonly FilePodState[]> {
    const { wanted = [], drivers } = this.files ?? {};
    return Promise.all(
      [...wanted].map(([key, pod]) => filePodState(pod, drivers?.get(key), this.mirrors?.refusalOf(key))),
    );
  }

  dispose(): void {
    this.files?.dispose();
    this.mirrors?.dispose();
  }
}
