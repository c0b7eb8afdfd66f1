import { inEnglish } from '../../../src/base/index.ts';
import { createLanguageWorkspace, type Problem } from '../../../src/editor/language/index.ts';
import { loadApiSchema } from '../../../src/editor/language/schema/api-schema.ts';

const schema = loadApiSchema();

/** What the editor makes of a text, with the API server's own schema. */
export function inEditor(text: string, file = 'a.yaml') {
  const workspace = createLanguageWorkspace(schema, inEnglish);
  workspace.setText(file, text);
  const problems = (): readonly Problem[] => workspace.problems(file);
  const contents = () => workspace.contents(text, { isInChart: false, isForApply: true });
  return {
    workspace,
    problems,
    contents,
    /** Each problem as `severity <marked text> message [title of the fix]`. */
    said: () =>
      problems().map(
        ({ severity, range, message, fix }) =>
          `${severity} <${text.slice(range.start, range.end)}> ${message}${fix === undefined ? '' : ` [${fix.title}]`}`,
      ),
    fixAll: () => workspace.fixAll(file, text),
    /** What Apply sends. */
    bodies: () => contents().manifests.map(({ body }) => body),
  };
}
