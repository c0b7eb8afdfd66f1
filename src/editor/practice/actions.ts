import { toYaml } from '../../formats/index.ts';
import type { Action, Common, Language } from './catalog.ts';
import { parsePath, showPath } from './fields.ts';
import { fillTemplate, type Values } from './values.ts';

const block = (yaml: string) => `\`\`\`\n${yaml.trimEnd()}\n\`\`\``;

/** Says in Markdown how to make the moves. */
export function sayActions(actions: readonly Action[], texts: Common['texts'], language: Language): string {
  const say = (id: string, values: Values) => fillTemplate(texts[id]?.[language] ?? id, values);
  const sayChange = ([source, value]: readonly [string, unknown]) => {
    const field = showPath(parsePath(source));
    if (value === null) return say('remove', { field });
    if (typeof value !== 'object') return say('set', { field, value: toYaml(value).trim() });
    return `${say('setBlock', { field })}\n\n${block(toYaml(value))}`;
  };
  const paragraphs = actions.flatMap((action) => {
    if (typeof action === 'string') return `\`${action}\``;
    if ('paste' in action) return [`\`ssh ${action.ssh}\``, say('paste', { start: action.paste }), '`exit`'];
    if ('ssh' in action)
      return [`ssh ${action.ssh}`, action.run, 'exit']
        .flat()
        .map((line) => (/[\n`]/.test(line) ? block(line) : `\`${line}\``));
    if ('apply' in action) return [say('apply', {}), block(toYaml(action.apply))];
    if ('write' in action) return [say('write', { file: action.write }), block(action.text)];
    if ('with' in action && action.with.includes('\n')) {
      const change = say('replaceBlock', { field: showPath(parsePath(action.in)), old: action.replace });
      return [`\`kubectl edit ${action.edit}\``, change, block(action.with)];
    }
    const changes =
      'set' in action
        ? Object.entries(action.set).map(sayChange)
        : [say('replace', { field: showPath(parsePath(action.in)), old: action.replace, value: action.with })];
    return [`\`kubectl edit ${action.edit}\``, ...changes];
  });
  return paragraphs.join('\n\n');
}
