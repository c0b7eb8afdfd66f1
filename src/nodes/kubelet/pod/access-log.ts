import type { Container, ContainerAccess, CoveredFile, Pod, VolumeMount } from '../../../kubernetes/api/index.ts';
import {
  type AccessObserver,
  type DatabaseServer,
  type DatabaseTrouble,
  resolvePath,
} from '../../../linux/kernel/index.ts';
import type { ImageState } from '../../containers/index.ts';
import { findCoveredFiles } from './covered-files.ts';

type PortState = Parameters<AccessObserver['onPort']>[1];
type List = Exclude<
  keyof ContainerAccess,
  | 'name'
  | 'unusedMounts'
  | 'hasUnseenReads'
  | 'truncated'
  | 'ports'
  | 'takenPort'
  | 'refusal'
  | 'built'
  | 'installed'
  | 'covered'
  | 'command'
  | keyof DatabaseTrouble
>;

/** A full list keeps its first entries, because programs read their settings at the start. */
const entriesMax = 48;
const entryLengthMax = 200;
const portsMax = 16;
/** A database's trouble tells more than any number of other entries. */
const troubleWeight = 10_000;

/** What runtimes and libraries look for on their own. */
const systemPath = /^\/(proc|sys|dev|usr(\/local)?\/lib)\/|\/(node_modules|site-packages|__pycache__|\.git)(\/|$)/;
/** The kernel's files, and the cache that Python does without. */
const ignoredRefusal = /^\/(proc|sys|dev)\/|\/__pycache__(\/|$)/;
const searchPath = /^(\/usr(\/local)?)?\/s?bin\//;
const systemVariable =
  /^([^a-z]|.$|PYTHON|DRYDOCK_|(NO|FORCE)_COLOR$|LC_|(LANG|LANGUAGE|TZ|TERM|HOME|TMPDIR|COLUMNS|LINES)$)|_proxy$/i;

const isOwnMount = ({ name }: VolumeMount): boolean => !name.startsWith('kube-api-access-');

/**
 * False for a pod that only runs one of the lab's images as it is, without probes and in a network of its own. Such pods
 * pay nothing for a log.
 */
export const needsAccessLog = ({ metadata, spec }: Pod, { builtFiles = [] }: ImageState): boolean =>
  metadata.namespace !== 'kube-system' &&
  (builtFiles.length > 0 ||
    spec.containers.length > 1 ||
    spec.initContainers?.some(({ restartPolicy }) => restartPolicy === 'Always') ||
    spec.hostNetwork === true ||
    [...spec.containers, ...(spec.initContainers ?? [])].some(
      ({ env, envFrom, command, args, volumeMounts, startupProbe, livenessProbe, readinessProbe }) =>
        env ??
        envFrom ??
        command ??
        args ??
        startupProbe ??
        livenessProbe ??
        readinessProbe ??
        volumeMounts?.some(isOwnMount),
    ));

/**
 * The ports, files and variables that one container of a pod or of Docker has used or missed, also through exec. A real
 * kubelet does not see this.
 */
export class AccessLog implements AccessObserver {
  /** What a build has added to its image. A folder of packages ends with a slash. */
  builtFiles: readonly string[] | undefined;
  command: ContainerAccess['command'];
  /** Called when a list has grown, or a mount was first used. */
  onChange: (() => void) | undefined;
  /** Called when a database's trouble has begun, changed or ended. */
  onTroubleChange: (() => void) | undefined;
  private readonly name: string;
  private database: DatabaseServer | undefined;
  private trouble: DatabaseTrouble = {};
  /** Closed ports stay until another one opens, so that those of an ended run are known. */
  private ports: readonly { readonly port: number; readonly state: PortState }[] = [];
  private takenPort: number | undefined;
  private refusal: ContainerAccess['refusal'];
  private readonly lists: { [Name in List]?: Set<string> } = {};
  /** As the manifest writes them, and as real paths. */
  private unusedMounts: readonly { readonly mountPath: string; readonly folder: string }[];
  private covered: readonly CoveredFile[] = [];
  private truncated: readonly List[] = [];
  private hasUnseenReads = false;
  private hasStarted = false;

  constructor({ name, volumeMounts = [] }: Container) {
    this.name = name;
    this.unusedMounts = volumeMounts
      .filter(isOwnMount)
      .map(({ mountPath }) => ({ mountPath, folder: realPath(resolvePath('/', mountPath)) }));
  }

  get hasTrouble(): boolean {
    return (this.trouble.wait ?? this.trouble.full) !== undefined;
  }

  /** The number of its entries. */
  get size(): number {
    const others =
      this.unusedMounts.length +
      this.ports.length +
      (this.builtFiles?.length ?? 0) +
      (this.command ? 1 : 0) +
      (this.refusal ? 1 : 0);
    const weight = this.hasTrouble ? troubleWeight : 0;
    return Object.values(this.lists).reduce((sum, { size }) => sum + size, others + weight);
  }

  /** Call this before each run of the container. */
  start(environment: ReadonlyMap<string, string>, ofServices: ReadonlyMap<string, string>): void {
    for (const name of this.lists.unsetVariables ?? [])
      if (environment.has(name)) this.lists.unsetVariables?.delete(name);
    if (!this.hasStarted && environment !== ofServices)
      for (const name of environment.keys()) if (!ofServices.has(name)) this.add('unreadVariables', name);
    this.hasStarted = true;
    this.refusal = undefined;
    this.takenPort = undefined;
  }

  onFile(...[access, path]: Parameters<AccessObserver['onFile']>): void {
    const { lists } = this;
    if (access === 'removed') return void lists.created?.delete(path);
    if (access === 'created' && path === this.refusal?.path) this.refusal = undefined;
    // A file that no longer fits into `created` must not look missing.
    if (access === 'found' || access === 'refused' || (access === 'created' && lists.created?.size === entriesMax)) {
      lists.missing?.delete(path);
      lists.hidden?.delete(path);
    }
    // Some programs of the lab read what they have found without an open. The runtime finds the mount itself.
    if (access !== 'missing' && access !== 'hidden') this.useMounts(path, access !== 'found');
    if (access === 'found' || access === 'listed' || lists[access]?.has(path)) return;
    if (access === 'missing' && searchPath.test(path)) return;
    if (access === 'hidden' || !systemPath.test(path)) this.add(access, path);
  }

  onRefusal(...[refusal, isOtherUser]: Parameters<AccessObserver['onRefusal']>): void {
    const { path, file } = refusal;
    if (ignoredRefusal.test(path) || Math.max(path.length, file.path.length) > entryLengthMax) return;
    const real = { path: resolvePath('/', path), file: { ...file, path: resolvePath('/', file.path) } };
    this.refusal = { ...refusal, ...real, ...(isOtherUser && { isOtherUser }) };
  }

  onMounts(...[image, mounts]: Parameters<AccessObserver['onMounts']>): void {
    this.covered = findCoveredFiles(image, this.builtFiles ?? [], mounts).filter(
      ({ path }) => path.length <= entryLengthMax,
    );
  }

  onPort(port: number, state: PortState): void {
    if (state === 'closed') {
      this.ports = this.ports.map((each) => (each.port === port ? { port, state } : each));
      return;
    }
    // A program that opens a port has got over what it was refused.
    this.refusal = undefined;
    this.takenPort = undefined;
    const others = this.ports.filter((each) => each.port !== port && each.state !== 'closed');
    // A port at 127.0.0.1, such as a debugger's, is less likely the app's own.
    const rank = (each: { readonly state: PortState }): number => Number(each.state === 'loopback');
    this.ports = [...others, { port, state }].sort((a, b) => rank(a) - rank(b)).slice(0, portsMax);
  }

  /** The ports that other pods can connect to now. */
  get openPorts(): readonly number[] {
    return this.ports.flatMap(({ port, state }) => (state === 'open' ? port : []));
  }

  onTakenPort(port: number): void {
    this.takenPort = port;
  }

  onVariable(name: string, isSet: boolean): void {
    if (isSet) this.lists.unreadVariables?.delete(name);
    else if (!systemVariable.test(name)) this.add('unsetVariables', name);
  }

  onUnseenReads(): void {
    this.hasUnseenReads = true;
  }

  onDatabase(server: DatabaseServer): void {
    this.database = server;
  }

  onDatabaseTrouble(trouble: DatabaseTrouble): void {
    this.trouble = trouble;
    this.onTroubleChange?.();
  }

  entries(name: List): readonly string[] {
    return [...(this.lists[name] ?? [])];
  }

  /** mask hides secrets in a path or name. */
  report(mask: (entry: string) => string = (entry) => entry): ContainerAccess {
    const list = (name: List): readonly string[] => this.entries(name).map(mask);
    const open = this.ports.filter(({ state }) => state !== 'closed');
    const { refusal } = this;
    const built = this.rankBuiltFiles();
    const installed = this.builtFiles?.filter((path) => path.endsWith('/')).slice(0, entriesMax) ?? [];
    // The program, or another container, may have written the file since.
    const isWritten = ({ path, state }: CoveredFile): boolean =>
      Boolean(this.lists.created?.has(path) || (state === 'absent' && this.lists.opened?.has(path)));
    const covered = this.covered.filter((file) => !isWritten(file));
    return {
      name: this.name,
      missing: list('missing'),
      hidden: list('hidden'),
      refused: list('refused'),
      opened: list('opened'),
      created: list('created'),
      unusedMounts: this.unusedMounts.map(({ mountPath }) => mountPath),
      unsetVariables: list('unsetVariables'),
      unreadVariables: list('unreadVariables'),
      hasUnseenReads: this.hasUnseenReads,
      truncated: built.length > entriesMax ? [...this.truncated, 'built'] : this.truncated,
      ports: (open.length > 0 ? open : this.ports).map(({ port }) => port),
      ...(refusal && {
        refusal: { ...refusal, path: mask(refusal.path), file: { ...refusal.file, path: mask(refusal.file.path) } },
      }),
      ...(this.takenPort !== undefined && { takenPort: this.takenPort }),
      ...(built.length > 0 && { built: built.slice(0, entriesMax).map(mask) }),
      ...(installed.length > 0 && { installed: installed.map(mask) }),
      ...(covered.length > 0 && { covered: covered.map((file) => ({ ...file, path: mask(file.path) })) }),
      ...(this.command && { command: this.command }),
      ...(this.database && { database: { ...this.database, folder: mask(this.database.folder) } }),
      ...(this.trouble.wait && { wait: this.trouble.wait }),
      ...(this.trouble.full && { full: this.trouble.full }),
    };
  }

  /** Puts the files first that are named like a missing path. If not all fit, those named like an opened one follow. */
  private rankBuiltFiles(): readonly string[] {
    if (this.builtFiles === undefined) return [];
    const nameOf = (path: string): string => path.slice(path.lastIndexOf('/')).toLowerCase();
    const missed = new Set(this.entries('missing').map(nameOf));
    const files = this.builtFiles.filter((path) => !path.endsWith('/'));
    const namesakes = files.filter((path) => missed.has(nameOf(path)));
    const opened = files.length > entriesMax ? this.entries('opened') : [];
    const openedNames = new Set(opened.map(nameOf));
    const likeOpened = opened.length === 0 ? [] : files.filter((path) => openedNames.has(nameOf(path)));
    const ranked = new Set([
      ...namesakes,
      ...likeOpened.filter((path) => opened.includes(path)),
      ...likeOpened,
      ...files.slice(0, entriesMax + 1),
    ]);
    return [...ranked].filter(({ length }) => length <= entryLengthMax);
  }

  /** This runs for each lookup, so it allocates only at the first use of a mount. */
  private useMounts(path: string, countsMountPoint: boolean): void {
    const start = aliasLength(path);
    for (let index = this.unusedMounts.length - 1; index >= 0; index--) {
      const folder = this.unusedMounts[index]?.folder ?? '';
      const end = start + folder.length;
      if (path.startsWith(folder, start) && (end === path.length ? countsMountPoint : path[end] === '/')) {
        this.unusedMounts = this.unusedMounts.toSpliced(index, 1);
        this.onChange?.();
      }
    }
  }

  private add(name: List, entry: string): void {
    const list = (this.lists[name] ??= new Set());
    if (list.has(entry)) return;
    if (list.size < entriesMax && entry.length <= entryLengthMax) {
      list.add(entry);
      this.onChange?.();
    } else if (!this.truncated.includes(name)) this.truncated = [...this.truncated, name];
  }
}

/** In nearly all images, /var/run is a link to /run. */
const aliasLength = (path: string): number => (path === '/var/run' || path.startsWith('/var/run/') ? '/var'.length : 0);
const realPath = (path: string): string => path.slice(aliasLength(path));
