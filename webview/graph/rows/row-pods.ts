import { type PlacedPod, placePods, type PlannedRow } from '../../../src/editor/graph/index.ts';
import { svg } from '../../shared/dom.ts';
import { isStill } from '../../shared/motion.ts';
import { objectKey } from '../object-key.ts';
import type { Scene } from '../scene.ts';
import { createPodView, type PodView } from './pod-view.ts';

/** How long a pod takes to appear, and to disappear. */
const arriveMs = 200;
const leaveMs = 200;
const arrival = [{ opacity: 0, scale: 0.8 }, {}];

/** The pods of one row. */
export interface RowPods {
  /** The path of the marks that have no element. The row puts it into its picture. */
  readonly quiet: SVGElement;
  readonly placed: readonly PlacedPod[];
  draw(row: PlannedRow, scene: Scene): void;
}

/** Keeps an element in `root` for each pod. Pods that are there from the start don't fade in. */
export function createRowPods(root: HTMLElement): RowPods {
  const quiet = svg('path', { class: 'quiet' });
  const pods = new Map<string, PodView>();
  let placed: readonly PlacedPod[] = [];
  let last: { readonly row: PlannedRow; readonly scene: Scene } | undefined;
  /** The mark under the pointer gets an element, which has its name and can be clicked. */
  let pointed: string | undefined;

  const draw = (row: PlannedRow, scene: Scene) => {
    const isFirst = last === undefined;
    last = { row, scene };
    const before = new Set(placed.map(({ pod }) => pod.item.uid));
    const squares: PlacedPod[] = [];
    placed = placePods(row.shape, scene.plan.grid);
    const open = scene.open.get(row.app.id);
    const left = new Set(pods.keys());
    for (const place of placed) {
      const { uid } = place.pod.item;
      let view = pods.get(uid);
      left.delete(uid);
      if (row.shape.level === 'mark' && uid !== open && uid !== pointed && isQuiet(place, scene)) {
        squares.push(place);
        view?.root.remove();
        pods.delete(uid);
        continue;
      }
      if (view === undefined) {
        pods.set(uid, (view = createPodView(uid)));
        root.append(view.root);
        if (!isFirst && !before.has(uid) && !isStill()) view.root.animate(arrival, arriveMs);
      }
      view.update(place, row.app, row.shape.level, open === uid, scene);
    }
    quiet.setAttribute('d', squaresOf(squares));
    for (const uid of left) {
      const leaving = pods.get(uid)?.root;
      pods.delete(uid);
      if (leaving === undefined) continue;
      leaving.classList.add('gone');
      setTimeout(() => leaving.remove(), leaveMs);
    }
  };
  const point = ({ clientX, clientY }: PointerEvent) => {
    if (last?.row.shape.level !== 'mark') return;
    const { left, top } = root.getBoundingClientRect();
    const uid = podAt(placed, clientX - left, clientY - top);
    if (uid === pointed) return;
    pointed = uid;
    draw(last.row, last.scene);
  };
  for (const type of ['pointerover', 'pointermove'] as const) root.addEventListener(type, point);
  return {
    quiet,
    get placed() {
      return placed;
    },
    draw,
  };
}

/**
 * True for a pod about which there is nothing to say. As marks, all such pods of a row are one path, because hundreds of
 * elements are slow to draw.
 */
function isQuiet({ pod, isOld }: PlacedPod, { census, reasons, marks, lit, subject }: Scene): boolean {
  const { item } = pod;
  if (isOld || census.lookOf(pod) !== 'ready' || (reasons.ofPod(item) ?? census.faultOf(item)) !== undefined)
    return false;
  if (item.name === subject?.ref.name) return false;
  return !marks.has(objectKey(item)) && !lit.has(objectKey(item));
}

/** The squares of some pods. Their line adds a pixel on each side, with round corners. Several containers split a square. */
const squaresOf = (pods: readonly PlacedPod[]): string =>
  pods
    .map(({ pod, x, y, width, height }) => {
      const bar = (left: number, size: number) =>
        `M${Math.round(left) + 1} ${y + 1}h${size - 2}v${height - 2}h${2 - size}z`;
      const half = (width - 1) / 2;
      return pod.item.containerCount === undefined ? bar(x, width) : bar(x, half) + bar(x + half + 1, half);
    })
    .join('');

/** The uid of the pod at a point of its row. */
const podAt = (pods: readonly PlacedPod[], left: number, top: number): string | undefined =>
  pods.find(({ x, y, width, height }) => left >= x && left < x + width && top >= y && top < y + height)?.pod.item.uid;
