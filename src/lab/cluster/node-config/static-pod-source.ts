import type { StaticPodStatus } from '../../../kubernetes/api/index.ts';
import { unlessFileError } from '../../../linux/kernel/index.ts';
import type { FilePod, loadManifestReader } from '../../../nodes/kubelet/index.ts';
import type { KubeletService } from '../kubelet-service.ts';
import { manifestsFolder } from './kubelet/default-files.ts';
import type { BuiltInComponent, ConfiguredNode } from './types.ts';

type Reader = Awaited<ReturnType<typeof loadManifestReader>>;
type Manifests = Omit<ReturnType<Reader['readManifests']>, 'keys'>;

const manifestOf = (component: string): string => `${manifestsFolder}/${component}.yaml`;

/** Gives a node's kubelet the pods of its manifests, except those of the components that are still built in. */
export class StaticPodSource {
  readonly reader: Reader;
  /** The components that run only if a container holds them. */
  readonly released = new Set<string>();
  /** The inodes that were read. */
  readonly seen = new WeakSet<object>();
  private readonly node: ConfiguredNode;
  private readonly components: readonly BuiltInComponent[];
  private readonly onBuiltInChanged: () => void;
  private service: KubeletService | undefined;
  private path = manifestsFolder;
  private urlPods: readonly FilePod[] = [];
  private problems: Manifests['problems'] = [];
  private pods: readonly FilePod[] = [];
  private states: readonly StaticPodStatus[] = [];

  constructor(node: ConfiguredNode, reader: Reader, components: readonly BuiltInComponent[], onChanged: () => void) {
    this.node = node;
    this.reader = reader;
    this.components = components;
    this.onBuiltInChanged = onChanged;
  }

  /** For a kubelet that starts with this staticPodPath, which may be empty. Returns its first pods. */
  follow(service: KubeletService, path: string, hasUrl: boolean): readonly FilePod[] {
    this.service = service;
    this.path = path;
    if (!hasUrl) this.urlPods = [];
    const { pods } = this.collect();
    this.problems = [];
    return pods;
  }

  setUrlPods(pods: readonly FilePod[]): void {
    this.urlPods = pods;
    this.read();
  }

  /** Does nothing while no kubelet runs. */
  read(): void {
    const { service } = this;
    if (service?.isActive !== true) return;
    const logged = new Set(this.problems.map(({ logLine }) => logLine));
    ({ pods: this.pods, problems: this.problems } = this.collect());
    for (const { logLine } of this.problems) if (!logged.has(logLine)) service.log('E', logLine);
    service.kubelet?.setFilePods(this.pods);
    void this.readStates();
  }

  async readStates(): Promise<void> {
    this.states = (await this.service?.kubelet?.filePodStates().catch(() => this.states)) ?? [];
  }

  has(uid: string): boolean {
    return this.pods.some(({ pod }) => pod.metadata.uid === uid);
  }

  /** True for the inode of a YAML or JSON file in the kubelet's staticPodPath, also before its first read. */
  isManifest(inode: object): boolean {
    const children = unlessFileError(() => [...this.node.files.children(this.path)]) ?? [];
    return children.some(([name, child]) => child === inode && /\.(?:ya?ml|json)$/.test(name));
  }

  isBuiltIn(name: string): boolean {
    return !this.released.has(name) && this.components.some((component) => component.name === name);
  }

  release(name: string): void {
    for (const component of this.components) if (component.name === name) this.setBuiltIn(component, false);
    this.read();
  }

  /** At a boot and after a repair, a component is built in if all its files are the defaults. */
  resetBuiltIn(): void {
    for (const component of this.components) {
      const paths = [manifestOf(component.name), ...component.usedFiles];
      this.setBuiltIn(component, !component.needsContainer && paths.every((path) => this.node.isDefault(path)));
    }
    this.onBuiltInChanged();
  }

  /** The files, such as etcd.yaml.bak, that name a component's pod besides its own manifest. */
  copiesOfManifests(): readonly string[] {
    const { files, name: nodeName } = this.node;
    const own = new Map(this.components.map(({ name }) => [`kube-system/${name}-${nodeName}`, manifestOf(name)]));
    if (own.size === 0) return [];
    const { keys } = this.reader.readManifests({ files, path: manifestsFolder, nodeName });
    return [...keys].flatMap(([file, key]) => (own.has(key) && own.get(key) !== file ? [file] : []));
  }

  hasOwnManifests(): boolean {
    const names = unlessFileError(() => this.node.files.list(manifestsFolder)) ?? [];
    return names.some((file) => !this.components.some(({ name }) => file === `${name}.yaml`));
  }

  status(): readonly StaticPodStatus[] {
    const files = new Set(this.pods.map(({ file }) => file));
    const rest = new Set<StaticPodStatus>([
      ...this.states.filter(({ file }) => files.has(file)),
      ...this.problems.map(({ file, message }) => ({
        file,
        message,
        name: '',
        namespace: '',
        state: 'Invalid' as const,
      })),
    ]);
    const ofComponents = this.components.map(({ name: component }): StaticPodStatus => {
      const usual = { file: manifestOf(component), name: `${component}-${this.node.name}`, namespace: 'kube-system' };
      if (this.isBuiltIn(component)) return { ...usual, component, state: 'Running' };
      const found = [...rest].find(
        ({ file, name, namespace }) => file === usual.file || (name === usual.name && namespace === usual.namespace),
      );
      if (found === undefined) return { ...usual, component, ...this.whyAbsent(usual.file) };
      rest.delete(found);
      return { ...found, ...(found.state === 'Invalid' && usual), component };
    });
    return [...ofComponents, ...rest];
  }

  private whyAbsent(file: string): Pick<StaticPodStatus, 'state' | 'reason' | 'message'> {
    if (unlessFileError(() => this.node.files.find(file)) === undefined)
      return { state: 'Missing', reason: 'NoManifest', message: `there is no ${file}` };
    if (!this.readsDefaultFolder())
      return {
        state: 'Missing',
        reason: 'OtherStaticPodPath',
        message: `the kubelet's staticPodPath is "${this.path}"`,
      };
    return { state: 'Waiting', reason: 'NotStarted', message: 'the kubelet has not started it' };
  }

  private readsDefaultFolder(): boolean {
    const { path, node } = this;
    return (
      path === manifestsFolder ||
      (path !== '' && unlessFileError(() => node.files.find(path))?.path === manifestsFolder)
    );
  }

  private collect(): Manifests {
    const { node, path } = this;
    for (const component of this.components)
      if (!this.readsDefaultFolder() || !node.isDefault(manifestOf(component.name))) this.setBuiltIn(component, false);
    if (path === '') return { pods: [...this.urlPods], problems: [] };
    const { pods, problems } = this.reader.readManifests({ files: node.files, path, nodeName: node.name });
    for (const { file } of [...pods, ...problems]) unlessFileError(() => this.seen.add(node.files.get(file).node));
    const isPodOf = (component: string, { pod: { metadata } }: FilePod) =>
      metadata.namespace === 'kube-system' && metadata.name === `${component}-${node.name}`;
    // A copy such as etcd.yaml.bak hides the unchanged manifest.
    for (const component of this.components)
      if (pods.some((pod) => isPodOf(component.name, pod) && !pod.file.endsWith(`/${component.name}.yaml`)))
        this.setBuiltIn(component, false);
    const isBuiltIn = (pod: FilePod) => this.components.some(({ name }) => this.isBuiltIn(name) && isPodOf(name, pod));
    return { pods: [...pods, ...this.urlPods].filter((pod) => !isBuiltIn(pod)), problems };
  }

  private setBuiltIn(component: BuiltInComponent, isBuiltIn: boolean): void {
    if (isBuiltIn === this.isBuiltIn(component.name)) return;
    if (isBuiltIn) this.released.delete(component.name);
    else this.released.add(component.name);
    component.setBuiltIn(isBuiltIn);
    this.onBuiltInChanged();
  }
}
