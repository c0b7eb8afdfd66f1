import type { ObjectRef } from '../../kubernetes/api/index.ts';
import type { App } from './app.ts';
import type { Census } from './census.ts';
import type { Grid } from './node-columns.ts';
import { placePods } from './place-pods.ts';
import type { PlannedRow } from './plan-rows.ts';

/** Where a step's subject is in its row, in pixels from the row's top. */
export interface SubjectPlace {
  readonly y: number;
  readonly height: number;
  /** The uid of the pod or Service, if it has a shape of its own. Otherwise the app's name stands for it. */
  readonly uid?: string;
}

const textHeight = 20;

/** The app that shows a step's subject: the one that it belongs to, that uses it, or that it routes to. */
export function appOfSubject(census: Census, subject: ObjectRef): App | undefined {
  const { kind, namespace = '', name } = subject;
  if (kind === 'Ingress')
    return census.apps.find(({ routes }) =>
      routes.some(({ from }) => from.namespace === namespace && from.name === name),
    );
  const usesIt = (app: App): boolean =>
    app.namespace === namespace && app.sets.some(({ pods }) => pods.uses.has(`${kind}/${name}`));
  return census.appOf(subject) ?? census.apps.find(usesIt);
}

/** Finds the part of its app's row that shows a subject. A whole row can be higher than the panel. */
export function placeSubject({ kind, name }: ObjectRef, { shape }: PlannedRow, grid: Grid): SubjectPlace {
  const placed = kind === 'Pod' && placePods(shape, grid).find(({ pod }) => pod.item.name === name);
  if (placed) return { y: placed.y, height: placed.height, uid: placed.pod.item.uid };

  const line = kind === 'Service' && shape.lines.find(({ service }) => service.name === name);
  if (line) return { y: line.y, height: shape.close?.services[0]?.height ?? textHeight, uid: line.service.uid };
  return { y: shape.nameY, height: shape.close ? shape.height - shape.nameY : textHeight };
}
