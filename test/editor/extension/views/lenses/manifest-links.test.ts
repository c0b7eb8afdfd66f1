import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { rowPixels, rowPixelsMax } from '../../../../../src/editor/extension/views/lenses/fit-links.ts';
import { manifestLinks } from '../../../../../src/editor/extension/views/lenses/manifest-links.ts';
import { inKorean } from '../../../../support/window/korean.ts';

const inEnglish = (text: string, ...values: readonly (string | number)[]): string =>
  text.replace(/\{(\d)\}/g, (_, at: string) => String(values[Number(at)]));
const ready = { health: 'ok', text: '2/2 ready' };
const reasonWith = (image: string) => ({
  health: 'error',
  sentence: { text: 'There is no image called “{0}”.', values: ['ngnix'] },
  short: { text: 'no such image' },
  fixes: [{ kind: 'change', title: { text: 'Change to {0}', values: [image] } }],
});

it.each([
  [1, ready, 'Apply | $(pass) 2/2 ready | Diff | Follow | Delete | More…'],
  [3, ready, 'Apply | Apply all (3) | $(pass) 2/2 ready | More…'],
  [3, { ...ready, hasChanges: true }, 'Apply | Apply all (3) | $(edit) changes not applied | More…'],
  [
    2,
    { ...ready, reason: reasonWith('nginx') },
    'Apply | Apply all (2) | $(error) no such image | Change to nginx | $(ellipsis)',
  ],
  [
    2,
    { ...ready, reason: reasonWith('hashicorp/http-echo') },
    'Apply | Apply all (2) | $(error) no such image | Fix… | $(ellipsis)',
  ],
])('shows what matters most: %#', (manifestCount, state, expected) => {
  const titles = manifestLinks({ manifestCount, state } as never, inEnglish).map(({ title }) => title);
  expect(titles.join(' | ').replaceAll('\u00a0', ' ')).toBe(expected);
});

it.each([inEnglish, inKorean])('every row fits, and keeps its commands in reach: %#', async (t) => {
  const oneOf = (...values: unknown[]) => fc.constantFrom(...values);
  const facts = fc.record({
    manifestCount: oneOf(1, 3, 120),
    fixAll: oneOf(undefined, { title: t('Fix all problems') }),
    where: fc.constantFrom<object>(
      {},
      { context: 'arn:aws:eks:'.repeat(9) },
      { realCluster: { title: t('Run on a real cluster') } },
    ),
    state: fc.record({
      health: oneOf('ok'),
      text: oneOf('Running', 'LoadBalancer 10.96.100.100:80:30080, 443:30443'),
      hasChanges: fc.boolean(),
      reason: oneOf(undefined, reasonWith('a'), reasonWith('a'.repeat(200))),
    }),
  });
  const property = fc.property(facts, ({ where, ...rest }) => {
    const links = manifestLinks({ ...where, ...rest } as never, t);
    expect(rowPixels(links)).toBeLessThanOrEqual(rowPixelsMax + 0.01);
    if (rest.state.hasChanges)
      expect(links.map(({ title }) => title)).toContain(`$(edit)\u00a0${t('changes not applied')}`);
    const reachable = [...links, ...(links.at(-1)?.arguments?.[0] ?? [])].map(({ command }) => command);
    const names = [
      'apply',
      'diff',
      'deleteManifests',
      'showInGraph',
      'showPicture',
      'openYaml',
      ...(rest.state.reason ? ['fix'] : []),
    ];
    expect(names.filter((name) => !reachable.includes(`drydock.${name}`))).toEqual([]);
  });
  await fc.assert(property, { seed: 1, numRuns: 400 });
});

it.each([
  [undefined, 'drydock.openInBrowser'],
  ['prod', 'drydock.openInBrowser'],
])('the address of an Ingress in the context %s runs %s', (context, command) => {
  const facts = { kind: 'Ingress', manifestCount: 1, context, state: { health: 'ok', text: 'web.localhost' } };
  expect(manifestLinks(facts as never, inEnglish)[1]?.command).toBe(command);
});
