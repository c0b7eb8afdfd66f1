import { type Census, type LessonObjects, leftoverApps } from '../../src/editor/graph/index.ts';
import type { GraphPoint } from '../../src/editor/protocol/index.ts';

const noApps: ReadonlySet<string> = new Set();

/**
 * Beside a lesson, the tabs hide what earlier work has left in the cluster, until the learner asks for all. Each lesson
 * has a filter of its own.
 */
export class LessonFilter {
  showsAll = false;
  /** Undefined: no lesson is open in the user's lab. */
  own: LessonObjects | undefined;
  private point: GraphPoint | undefined;
  private openedAt: string | undefined;

  /** What the tabs are limited to. Undefined: they show all. */
  get limit(): LessonObjects | undefined {
    return this.showsAll ? undefined : this.own;
  }

  /** Call this with each point, and when the objects are complete. live is undefined until then. */
  follow(live: Census | undefined, nowMs: number, point = this.point): void {
    if (point === this.point && this.openedAt !== undefined) return;
    this.point = point;
    if (point?.lesson === undefined || point.hasOwnLab) return void (this.own = undefined);
    const now = `${new Date(nowMs).toISOString().slice(0, 19)}Z`;
    // The lab's clock may be ahead.
    this.openedAt ??= live?.apps
      .flatMap(({ workloads, services }) => [...workloads, ...services])
      .reduce((latest, { createdAt }) => (createdAt > latest ? createdAt : latest), now);
    this.own = lessonObjectsOf(point, this.openedAt ?? now);
  }

  /** The ids of the apps that the filter hides while it is on. */
  leftoversIn(census: Census): ReadonlySet<string> {
    return this.own === undefined ? noApps : leftoverApps(census, this.own);
  }

  /** The ids of the apps that it hides now. */
  hiddenIn(census: Census): ReadonlySet<string> {
    return this.showsAll ? noApps : this.leftoversIn(census);
  }
}

function lessonObjectsOf(point: GraphPoint, openedAt: string): LessonObjects {
  const { namespace = 'default', moreNamespaces = [], namesInDefault, checked = [], marks, about } = point;
  const refs = [...checked, ...marks.map(({ ref }) => ref), ...(about ? [about] : [])];
  const namespaces = new Set([namespace, ...moreNamespaces, ...refs.flatMap((ref) => ref.namespace ?? [])]);
  if (namesInDefault !== undefined) namespaces.delete('default');
  const names = [
    ...refs.map((ref) => `${ref.namespace}/${ref.name}`),
    ...(namesInDefault ?? []).map((name) => `default/${name}`),
  ];
  return { namespaces, names: new Set(names), openedAt };
}
