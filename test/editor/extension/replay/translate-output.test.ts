import { expect, it } from 'vitest';
import korean from '../../../../media/l10n/bundle.l10n.ko.json' with { type: 'json' };
import { createOutputTranslator } from '../../../../src/editor/extension/replay/translate-output.ts';

const translate = createOutputTranslator(korean);
const output = 'error: unknown flag: --generator\nToday this is: kubectl run old --image=nginx\n';

it('translates the hints in a replay’s output, but only for a Korean learner', () => {
  expect(translate(output)).toMatch(/^error: unknown flag: --generator\n[가-힣 ]+: kubectl run old --image=nginx\n$/);
  expect(createOutputTranslator({})(output)).toBe(output);
});

it('leaves a line alone that only contains a phrase of the bundle', () => {
  const file = '# Change the number of pods here.\n\n  replicas: 3';
  expect(translate(file)).toBe(file);
});
