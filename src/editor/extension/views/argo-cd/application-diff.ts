import type { Translate } from '../../../../base/index.ts';
import type { Application } from '../../../../kubernetes/api/index.ts';

/** The two sides of an Application's diff: for each object that differs, the fields that a sync would change. */
export function diffTexts({ status }: Application, t: Translate): { readonly live: string; readonly desired: string } {
  const differing = (status?.resources ?? []).filter((each) => each.status === 'OutOfSync');
  const sideOf = (side: 'live' | 'desired') =>
    differing.map(({ kind, namespace, name, health, requiresPruning, differences }) => {
      const absent = health?.status === 'Missing' ? 'live' : requiresPruning ? 'desired' : undefined;
      if (absent === side) return '';
      const fields = (differences ?? []).flatMap((each) => (each[side] ? `  ${each.path}: ${each[side]}\n` : []));
      const note =
        absent || differences || side === 'live' ? '' : `  # ${t('It differs, but the fields are not known.')}\n`;
      return `${kind} ${namespace ? `${namespace}/` : ''}${name}:\n${fields.join('')}${note}`;
    });
  return { live: sideOf('live').join(''), desired: sideOf('desired').join('') };
}
