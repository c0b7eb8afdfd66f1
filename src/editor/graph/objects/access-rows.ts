import { addTo } from '../../../base/index.ts';
import type { Box, Frame } from './diagram.ts';
import { familyOf, isBinding, isRole } from '../relations/kinds.ts';

/** One line of RBAC. A place is empty if nothing is there, or if its box stands in a row above. */
export type AccessRow = readonly [subject: Box | undefined, binding: Box | undefined, role: Box | undefined];

/**
 * Sorts subjects, bindings and roles into rows, and the rows into one band for each subject. The last band has what no
 * binding connects. A frame without roles and bindings has none, so its accounts stay beside their pods.
 */
export function groupAccessRows({ boxes, lines }: Frame): readonly (readonly AccessRow[])[] {
  if (!boxes.some((box) => isBinding(box) || isRole(box))) return [];
  const subjects = new Map<Box, Box[]>();
  const roles = new Map<Box, Box>();
  // A manifest that is being typed can name any kind.
  const fits = (box: Box): boolean => familyOf(box) === 'access' && !isBinding(box);
  for (const { from, to, relation } of lines) {
    if (relation === 'binds' && fits(from)) addTo(subjects, to, from);
    if (relation === 'grants' && fits(to)) roles.set(from, to);
  }

  const placed = new Set<Box>();
  const take = (box: Box | undefined): Box | undefined => {
    if (box === undefined || placed.has(box)) return undefined;
    placed.add(box);
    return box;
  };
  const bands = new Map<Box, AccessRow[]>();
  for (const binding of boxes.filter(isBinding)) {
    const all = subjects.get(binding) ?? [];
    const [first, ...others] = all.flatMap((subject) => take(subject) ?? []);
    addTo(bands, all[0] ?? binding, [first, take(binding), take(roles.get(binding))]);
    for (const subject of others) addTo(bands, all[0] ?? binding, [subject, undefined, undefined]);
  }

  const unbound = boxes.filter((box) => familyOf(box) === 'access' && !placed.has(box));
  const freeRoles = unbound.filter(isRole);
  const freeSubjects = unbound.filter((box) => !isRole(box));
  const length = Math.max(freeRoles.length, freeSubjects.length);
  const rest = Array.from({ length }, (_, at): AccessRow => [freeSubjects[at], undefined, freeRoles[at]]);
  return [...bands.values(), ...(length > 0 ? [rest] : [])];
}
