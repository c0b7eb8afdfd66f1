import type { KubernetesObject } from '../../kubernetes/api/index.ts';
import { evaluateExpression } from '../lessons/index.ts';
import type { Action, App, Fault } from './catalog.ts';
import { formatPath, getField, matchingPaths, parsePath, type Path } from './fields.ts';
import { fillTemplate, hashOf, type Values } from './values.ts';

/** A fault at one field of one object. */
export interface Placement {
  /** With all its values filled in. */
  readonly fault: Fault;
  /** The object's index in the app. */
  readonly index: number;
  readonly path: Path;
  /** The field's wrong value. null: it is missing. */
  readonly wrong: unknown;
  readonly repair: readonly Action[];
}

/** Every place in an app that a fault fits. app: with its values filled in. */
export function placementsOf(fault: Fault, app: App, values: Values): readonly Placement[] {
  if (fault.apps?.includes(app.id) === false) return [];
  const pattern = parsePath(fault.field);
  return app.objects.flatMap((object, index) => {
    if (object.kind !== fault.kind || evaluateExpression(fault.where ?? 'true', [object]) !== true) return [];
    const paths = fault.isNew === true ? [pattern] : matchingPaths(object, pattern);
    return paths.flatMap((path) => place(fault, object, index, path, values) ?? []);
  });
}

/** The place that a seed chooses. Undefined if the fault does not fit the app. */
export function choosePlacement(fault: Fault, app: App, values: Values, seed: number): Placement | undefined {
  const all = placementsOf(fault, app, values);
  return all[hashOf(`${seed} ${fault.id}`) % all.length];
}

function place(template: Fault, object: KubernetesObject, index: number, path: Path, appValues: Values) {
  const was = getField(object, path);
  const { name } = object.metadata;
  const inList = path.findIndex((key) => key === 'containers' || key === 'initContainers');
  const container = getField(object, [
    ...(inList === -1 ? parsePath('pod.containers.0') : path.slice(0, inList + 2)),
    'name',
  ]);
  const own = { ...appValues, name, key: path.at(-1) ?? '', container: String(container ?? ''), was: plain(was) };
  const { becomes, replace, with: instead = '' } = fillTemplate(pick(template), own);
  if (replace !== undefined && !String(was).includes(replace)) return undefined;
  const wrong = replace === undefined ? becomes : String(was).replace(replace, () => instead);
  const fault = fillTemplate(template, { ...own, wrong: plain(wrong) });
  const [edit, field] = [`${template.kind.toLowerCase()} ${name}`, formatPath(path)];
  const undo: Action =
    replace === undefined
      ? { edit, set: { [field]: was ?? null } }
      : { edit, in: field, replace: instead, with: replace };
  return { fault, index, path, wrong, repair: [...(fault.repair ?? [undo]), ...(fault.afterwards ?? [])] };
}

const pick = ({ becomes, replace, with: instead }: Fault) => ({ becomes, replace, with: instead });
const plain = (value: unknown) => (typeof value === 'number' || typeof value === 'string' ? value : '');
