import type { CheckKind } from '../checks/shared/check-kind.ts';
import { checkKinds, type LessonCheck } from '../check-table.ts';
import type { BaseCheck } from '../lesson-check.ts';
import type { Place } from '../place.ts';

/** Each way to write a check. name: its first field. */
const syntaxes = Object.entries<CheckKind<BaseCheck>>(checkKinds).flatMap(([kind, row]) =>
  Object.entries({ [kind]: row, ...row.shorthands }).map(([name, { fields, parse }]) => ({
    name,
    kind,
    row,
    fields,
    parse,
  })),
);
const names = syntaxes.map(({ name }) => name);

/** The fields that a check with these fields may have. Until it has a kind, these are the kinds. */
export function checkFields(written: readonly string[]): readonly string[] {
  const syntax = syntaxes.find(({ name }) => written.includes(name));
  if (syntax === undefined) return ['id', ...names];
  const order = syntax.row.target !== undefined && written.includes('after') ? ['inOrder'] : [];
  return ['id', 'namespace', 'after', ...order, syntax.name, ...syntax.fields];
}

/** Reads a check. `text` finds its text in the learner's language. Throws LessonError. */
export function parseCheck(check: Place, namespace: string, text: (id: string) => string): LessonCheck {
  const syntax = syntaxes.find(({ name }) => check.has(name));
  if (syntax === undefined) return check.fail(`a check needs one of ${names.join(', ')}`);
  check.onlyHas(checkFields(check.keys()));
  const id = check.at('id').text();
  return {
    id,
    text: text(id),
    namespace: check.at('namespace').optionalText() ?? namespace,
    after: check.at('after').optionalText(),
    kind: syntax.kind,
    ...syntax.parse(check),
  } as LessonCheck;
}
