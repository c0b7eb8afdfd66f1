import { type Disposable, DisposableStore } from '../../src/base/index.ts';
import type { LabSession } from '../../src/editor/extension/cluster/connection/session.ts';
import { sendDocker } from '../../src/editor/extension/views/graph/docker-feed.ts';
import { GraphFeed } from '../../src/editor/extension/views/graph/graph-feed.ts';
import { feedFromWatches } from '../../src/editor/extension/views/graph/graph-watches.ts';
import { ObjectsFeed } from '../../src/editor/extension/views/graph/objects-feed.ts';
import {
  appOfSubject,
  type Box,
  buildFrames,
  Census,
  type ContainerItem,
  describeCluster,
  type DockerPicture,
  findDockerCard,
  isAppShown,
  keyOfObject,
  ObjectSet,
  toDockerPicture,
} from '../../src/editor/graph/index.ts';
import type { GraphHostMessage, GraphPoint, ObjectRef } from '../../src/editor/protocol/index.ts';
import type { Reason } from '../../src/kubernetes/health/index.ts';

/** A pod as a tab draws it. */
export interface DrawnPod {
  readonly namespace?: string | undefined;
  readonly name: string;
  readonly containers: readonly string[];
}

/** What the panel's own code adds to the model. Its files need the DOM's types, so they can't be imported statically. */
interface PanelFunctions {
  pointingOf(point: GraphPoint): { namespace?: string; namespaces: readonly string[]; pinned: ReadonlySet<string> };
  faceOf(
    box: Box,
    width: number,
    frame: string,
    wording: object,
  ): { rows: readonly { container?: ContainerItem; isState?: boolean }[] };
}

const importFromPanel = (name: string): Promise<PanelFunctions> => import(`../../webview/graph/objects/${name}.ts`);
const { pointingOf } = await importFromPanel('pointing');
const { faceOf } = await importFromPanel('box-face');
const boxWidth = 200;

/** The graph beside a lesson in its own lab: the product's feeds and models, without a DOM. */
export class LiveGraph implements Disposable {
  readonly census: Census = new Census();
  readonly objects: ObjectSet = new ObjectSet();
  docker: DockerPicture = toDockerPicture(undefined, []);
  private readonly feeds = new DisposableStore();

  constructor(session: LabSession) {
    const { clock } = session;
    const post = (message: GraphHostMessage): void => {
      if (message.type === 'objects') this.census.update(message.upserted, message.deleted, clock.nowMs());
      if (message.type === 'diagramItems') this.objects.update(message.upserted, message.deleted, clock.nowMs());
      if (message.type === 'docker' && typeof message.picture === 'object') this.docker = message.picture;
    };
    const tools = { clock, post, hiddenCauses: () => [], quiet: () => undefined, onError: () => undefined };
    this.feeds.add(feedFromWatches(session, this.feeds.add(new GraphFeed(clock, post))));
    this.feeds.add(new ObjectsFeed(session, undefined, tools));
    this.feeds.add(sendDocker(session, clock, post));
  }

  podsInApps({ about }: GraphPoint): readonly DrawnPod[] {
    const subject = about && appOfSubject(this.census, about);
    return this.census.apps
      .filter((app) => isAppShown(app, { subject }))
      .flatMap(({ sets }) => sets.flatMap(({ pods }) => [...pods.cells.values()]))
      .flatMap(({ slots }) => slots.flatMap((pod) => pod?.item ?? []))
      .map((item) => ({ ...item, containers: item.details?.containers.map(({ name }) => name) ?? [] }));
  }

  /** A reason takes room in its pod's box. */
  podsInObjects(point: GraphPoint, reasons: readonly Reason[]): readonly DrawnPod[] {
    const reasonOf = ({ key }: Box): object | undefined => {
      const reason = reasons.find(({ object }) => keyOfObject(object) === key);
      return reason && { health: reason.health, short: reason.short.text };
    };
    return this.boxesAt(point).flatMap((box) => {
      if (box.kind !== 'Pod') return [];
      const { rows } = faceOf(box, boxWidth, box.namespace ?? '', { isPreview: false, reasonOf });
      const all = box.items[0]?.pod?.containers ?? [];
      // By design, an only container gives its row to a long state.
      const givesWay = all.length === 1 && rows.some(({ isState }) => isState);
      const containers = (givesWay ? all : rows.flatMap(({ container }) => container ?? [])).map(({ name }) => name);
      return box.items.map((item) => ({ ...item, containers }));
    });
  }

  /** True if the point's tab draws this subject. *Request* and *etcd* draw none. */
  draws(point: GraphPoint, about: ObjectRef): boolean {
    const { census } = this;
    const isNode = about.kind === 'Node' && census.nodes.some(({ name }) => name === about.name);
    switch (point.tab?.view) {
      case 'apps': {
        const subject = appOfSubject(census, about);
        return isNode || (subject !== undefined && isAppShown(subject, { subject }));
      }
      case 'objects':
        return this.boxesAt(point).some(({ key }) => key === keyOfObject(about));
      case 'inside': {
        const options = {
          frame: undefined,
          pinnedNode: undefined,
          showsLivePods: true,
          hidesFaults: false,
          nodesMax: 3,
        };
        const { aboutPart, nodes, waiting } = describeCluster(census, { ...options, about });
        const pods = [...waiting, ...nodes.flatMap((node) => node.pods)];
        return isNode || aboutPart !== undefined || pods.some(({ isSubject }) => isSubject);
      }
      case 'docker':
        return findDockerCard(this.docker, about) !== undefined;
      default:
        return false;
    }
  }

  dispose(): void {
    this.feeds.dispose();
  }

  /** The boxes of *Objects* that stand for something that exists. */
  private boxesAt(point: GraphPoint): readonly Box[] {
    const { namespace: first, namespaces: wanted, pinned } = pointingOf(point);
    const options = {
      pinned,
      unfolded: new Set<string>(),
      isPreview: false,
      isListed: () => true,
      isCauseHidden: () => false,
    };
    this.objects.sweep(Number.POSITIVE_INFINITY, new Set());
    return buildFrames(this.objects, options, { first, wanted })
      .flatMap(({ boxes }) => boxes)
      .filter(({ form }) => form === 'object' || form === 'stack');
  }
}
