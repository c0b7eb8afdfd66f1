import * as vscode from 'vscode';
import { type Disposable, DisposableStore } from '../../../../base/index.ts';
import { type Reason, type ViewedKinds, viewedResources } from '../../../../why/index.ts';
import type { ServedResource } from '../../cluster/connection/discovery.ts';
import { followSession } from '../../cluster/connection/follow-session.ts';
import { resourceKey } from '../../cluster/connection/object-store.ts';
import type { ChosenCluster } from '../../cluster/other-cluster/chosen-cluster.ts';
import type { RunReleaseJob } from '../../editing/releases/release-thread.ts';
import { t } from '../../ui/l10n.ts';
import type { Reasons } from '../why/reasons.ts';
import { createReleaseSummaries } from './release-summaries.ts';
import type { TreeEntry, TreeSource } from './tree-entry.ts';
import { icons } from './tree-icons.ts';
import { treeChildren } from './tree-lines.ts';

/** The Cluster view. It draws the lines that tree-lines.ts makes, and draws a list again when it has changed. */
export interface ClusterTree extends vscode.TreeDataProvider<TreeEntry>, Disposable {
  showMore(id: string): void;
  /** Expands the namespaces of the open lesson. Empty: no lesson is open. */
  expandNamespaces(names: readonly string[]): void;
}

interface ShownList {
  readonly entry: TreeEntry | undefined;
  /** The resources that the list is made of. */
  readonly reads: Set<string>;
  /** Its lines as a text. Undefined while VS Code has not asked for the changed list. */
  lines: string | undefined;
}

/** How many lines of a list are shown before "Show more". So a refresh is quick, even with many pods. */
const linesMax = 100;

const namespacesKey = resourceKey(viewedResources.Namespace);
const secretsKey = resourceKey(viewedResources.Secret);

const { None, Collapsed, Expanded } = vscode.TreeItemCollapsibleState;
const collapsibleStates = { no: None, collapsed: Collapsed, expanded: Expanded };

/** `changed` is the event that the view listens to. It was created with the view, before this code was loaded. */
export function createClusterTree(
  cluster: ChosenCluster,
  reasons: Reasons,
  runReleaseJob: RunReleaseJob,
  changed: vscode.EventEmitter<TreeEntry | undefined>,
): ClusterTree {
  const disposables = new DisposableStore();
  let lessonNamespaces: readonly string[] = [];
  const limits = new Map<string, number>();
  /** The lists that VS Code has asked for, by the id of their entry. */
  const shown = new Map<string, ShownList>();
  /** The entry that contains each entry. */
  const parents = new Map<string, TreeEntry | undefined>();
  const summaryOf = createReleaseSummaries(runReleaseJob, () => refresh(new Set([secretsKey])));

  /**
   * Draws only the lists again whose lines have changed, because VS Code loses clicks on a list while it is drawn. For
   * nested lists, only the outermost one.
   */
  const refresh = (keys: ReadonlySet<string>) => {
    const touched = new Set<string>();
    for (const [id, list] of shown) {
      if (!intersects(list.reads, keys)) continue;
      if (list.lines !== undefined && list.lines === JSON.stringify(childrenOf(list.entry, list.reads))) continue;
      list.lines = undefined;
      touched.add(id);
    }
    for (const id of touched) if (!hasTouchedParent(id, touched)) changed.fire(shown.get(id)?.entry);
  };
  const hasTouchedParent = (id: string, touched: ReadonlySet<string>): boolean => {
    if (id === '') return false;
    const parent = parents.get(id)?.id ?? '';
    return touched.has(parent) || hasTouchedParent(parent, touched);
  };
  const childrenOf = (entry: TreeEntry | undefined, reads = new Set<string>()): readonly TreeEntry[] => {
    const { session } = cluster;
    if (session === undefined) return [];
    const source: TreeSource = {
      server: session.credentials.server,
      version: session.version,
      ...(session.other && { other: session.other }),
      resources: session.discovery.resources,
      reasons: reasons.current,
      reasonOf: (ref) => reasons.of(ref),
      mayBeComponent: reasons.disclosure.hidden.some(({ mayBeComponent }) => mayBeComponent),
      lessonNamespaces,
      text: t,
      nowMs: () => session.transport.nowMs(),
      objects(resource: ServedResource) {
        reads.add(resourceKey(resource));
        const informer = session.objects.informer(resource);
        return informer.hasSynced ? informer.lister.list() : undefined;
      },
      summaryOf: (secret) => summaryOf(session, secret),
      limitOf: (id) => limits.get(id) ?? linesMax,
    };
    const id = entry?.id ?? '';
    const children = treeChildren(entry?.target, id, source);
    for (const child of children) parents.set(child.id, entry);
    return children;
  };
  disposables.add(
    followSession(cluster, (session) => {
      shown.clear();
      parents.clear();
      changed.fire(undefined);
      return session?.objects.onDidChange(refresh);
    }),
  );
  let explained: ReadonlySet<string> = new Set();
  disposables.add(
    reasons.onDidChange(() => {
      const before = explained;
      explained = new Set(reasons.current.flatMap(resourcesOf));
      refresh(new Set([...before, ...explained, namespacesKey, resourceKey(viewedResources.NodeConfig)]));
    }),
  );

  return {
    getChildren(entry) {
      const reads = new Set<string>();
      const children = childrenOf(entry, reads);
      shown.set(entry?.id ?? '', { entry, reads, lines: JSON.stringify(children) });
      return [...children];
    },
    getParent: (entry) => parents.get(entry.id),
    getTreeItem: toTreeItem,
    expandNamespaces(names) {
      if (names.join() === lessonNamespaces.join()) return;
      lessonNamespaces = names;
      refresh(new Set([namespacesKey]));
    },
    showMore(id) {
      const list = id.replace(/^more\//, '');
      limits.set(list, (limits.get(list) ?? linesMax) + linesMax * 4);
      changed.fire(shown.get(list)?.entry);
    },
    dispose: () => disposables.dispose(),
  };
}

function toTreeItem(entry: TreeEntry): vscode.TreeItem {
  const { id, label, description, tooltip } = entry;
  const command = commandOf(entry);
  return {
    id,
    label,
    description,
    tooltip,
    collapsibleState: collapsibleStates[entry.expandable],
    iconPath: icons[entry.icon],
    contextValue: entry.context,
    accessibilityInformation: { label: entry.accessibleLabel },
    ...(command && { command }),
  };
}

/** What a click on a line does. */
function commandOf(entry: TreeEntry): vscode.Command | undefined {
  const { context, label, ref, expandable } = entry;
  if (context === 'more') return { command: 'drydock.showMore', title: label, arguments: [entry] };
  if (context === 'stoppable') return { command: 'drydock.break', title: label, arguments: [entry] };
  if (context === 'brokenComponent') return { command: 'drydock.why', title: label, arguments: [entry] };
  if (context === 'otherCluster') return { command: 'drydock.chooseCluster', title: t('Choose Cluster') };
  if (context === 'gap') return { command: 'drydock.chooseNamespace', title: t('Choose Namespace') };
  if (context === 'values') return { command: 'drydock.showValues', title: label, arguments: [entry] };
  if (context === 'member') return { command: 'drydock.showRaft', title: label };
  if (ref === undefined || expandable !== 'no') return undefined;
  return { command: 'drydock.openYaml', title: t('Open YAML'), arguments: [entry] };
}

/** The resources of the objects whose lines show a reason. */
const resourcesOf = ({ object, writtenAs = object }: Reason): readonly string[] =>
  [object, writtenAs].flatMap(({ kind }) =>
    Object.hasOwn(viewedResources, kind) ? [resourceKey(viewedResources[kind as keyof ViewedKinds])] : [],
  );

function intersects(a: ReadonlySet<string>, b: ReadonlySet<string>): boolean {
  for (const item of a) if (b.has(item)) return true;
  return false;
}
