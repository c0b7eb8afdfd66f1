import { problemsIn } from '../../../../project/apply/send/index.ts';
import type { ExplainedProblem } from '../../../language/index.ts';
import type { LanguageService } from '../language/language-service.ts';
import { type FieldPlace, placeOfField } from '../targets/place-of-field.ts';
import type { ManifestInFile } from './manifest-in-file.ts';

/** What an error means, and the file and range that a person would edit. */
export type PlacedProblem = ExplainedProblem & FieldPlace;

/** Explains an error about a manifest. For a rendered object, each problem is at the origin of its field. */
export async function explainRefusal(
  language: LanguageService,
  { uri, text, manifest, source }: ManifestInFile,
  error: unknown,
): Promise<readonly PlacedProblem[]> {
  const problems = await language.explain(text, manifest.index, problemsIn(error));
  if (source === undefined) return problems.map((problem) => ({ ...problem, uri, text }));
  // A fix would edit the rendered text. The editor offers its own at the origin.
  return Promise.all(
    problems.map(async ({ range, message, path = [] }) => ({
      message,
      ...((await placeOfField(language, source, manifest, path)) ?? { uri, text, range }),
    })),
  );
}
