import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { expect } from 'vitest';
import { inEnglish, say, type Translate, unifiedDiff } from '../../../src/base/index.ts';
import type { Finding, FindingFix, ProjectSource, ScenarioKey } from '../../../src/formats/messages/index.ts';
import type { KubernetesObject } from '../../../src/kubernetes/api/index.ts';
import { renderSource } from '../../../src/project/index.ts';
import { createExplainer, type Explain } from '../../../src/project/trial/findings/explainer.ts';
import { createNodeFiles, createNodeMachine } from '../../../src/tools/shared/index.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';
import { tryObjects } from '../../project/trial/scenario-fixture.ts';

const computer = createNodeMachine();

/** What a finding claims, without its wording. */
export interface FindingFacts {
  readonly id: string | undefined;
  /** The file, and the text of the blamed line. */
  readonly at: string;
  /** The lines that the fix removes and adds, by file. */
  readonly edits: Readonly<Record<string, readonly string[]>>;
}

/** A project on the disk. `folder` has a kustomization or a chart. Without it, the source is `app.yaml`. */
export function createProject(texts: Readonly<Record<string, string>>, folder?: string) {
  const root = temporaryFolder();
  const machine = { ...computer, workingFolder: root, files: createNodeFiles(root) };
  const write = (file: string, text: string): void => {
    mkdirSync(path.dirname(path.resolve(root, file)), { recursive: true });
    writeFileSync(path.resolve(root, file), text);
  };
  for (const [file, text] of Object.entries({ '.git/HEAD': '', ...texts })) write(file, text);
  const source: ProjectSource =
    folder === undefined
      ? { type: 'manifests', folder: root, files: [path.join(root, 'app.yaml')] }
      : `${folder}/Chart.yaml` in texts
        ? { type: 'chart', folder: path.join(root, folder), release: 'my', valuesFiles: [], namespace: 'default' }
        : { type: 'kustomization', folder: path.join(root, folder) };
  const shown = (file: string): string =>
    file
      .slice(file.indexOf(path.basename(root)))
      .split(/[\\/]/)
      .slice(1)
      .join('/');

  /** Runs one scenario in a new simulated lab. */
  async function run(kind: ScenarioKey['kind'], name = kind === 'rollout' ? 'shop' : 'store') {
    const rendering = await renderSource(machine, source);
    if ('failure' in rendering) throw new Error(rendering.failure.message);
    const given = (rendering.objects as unknown as KubernetesObject[])
      .map((each) => ({ ...each, metadata: { namespace: 'default', ...each.metadata } }))
      .toSorted((a, b) => Number(hasPods(a)) - Number(hasPods(b)));
    const workload = {
      kind: given.findLast((each) => each.metadata.name === name)?.kind ?? '',
      name,
      namespace: 'default',
    };
    const { result, verdicts, notes } = await tryObjects(given, {
      request: { scenario: kind === 'drain' ? { kind } : { kind, workload } },
      arrange: (lab) => lab.advance(20_000),
      explainer(lab, sources, created): Explain {
        const objects = created.map((object) => {
          const { apiVersion = '', kind = '', metadata } = object;
          return {
            ref: { apiVersion, kind, name: metadata.name, namespace: 'default' },
            object,
            source,
            builds: [{ image: '', context: root, dockerfile: '', text: '' }],
          };
        });
        const readCluster = () => ({ ...sources, throwIfFailed() {}, dispose() {} });
        const explain = createExplainer({ machine, objects, readCluster });
        return (...args) => {
          const findings = explain(...args);
          lab.world.clock.holdFor?.(findings);
          return findings;
        };
      },
    });
    const [scenario] = result.scenarios;
    const lost = scenario?.record.requests.filter(({ isLost }) => isLost).length;
    return {
      verdict: scenario?.verdict,
      lost,
      hasRequests: Boolean(scenario?.record.requests.length),
      findings: scenario?.findings ?? [],
      summary: [...verdicts, ...notes].join('\n'),
    };
  }

  function applyFix({ edits }: FindingFix): void {
    for (const { file, before, after } of edits) {
      expect(readFileSync(file, 'utf8')).toBe(before);
      write(file, after);
    }
  }

  /** The findings whose fixes `fixUntilPassed` has applied. */
  const fixed: FindingFacts[] = [];

  /** Repeats a scenario with the first fix of each try, as *Fix and Try Again* does. Resolves with what they have said. */
  async function fixUntilPassed(...scenario: Parameters<typeof run>): Promise<string> {
    const told: string[] = [];
    for (let tried = await run(...scenario); tried.verdict !== 'passed'; tried = await run(...scenario)) {
      const [finding] = tried.findings;
      if (finding?.cause?.fix === undefined || told.length === 3) throw new Error([tried.summary, ...told].join('\n'));
      told.push(tell(finding));
      fixed.push(factsOf(finding));
      applyFix(finding.cause.fix);
    }
    return told.join('\n');
  }

  function factsOf({ cause }: Finding): FindingFacts {
    const { id, place, fix } = cause ?? {};
    const line = place && readFileSync(place.file, 'utf8').split('\n')[place.line - 1]?.trim();
    const changed = (diff: string): string[] => diff.split('\n').filter((each) => /^[+-]/.test(each));
    const edits = fix?.edits.map(({ file, before = '', after }) => [shown(file), changed(unifiedDiff(before, after))]);
    return { id, at: `${place && shown(place.file)} at “${line}”`, edits: Object.fromEntries(edits ?? []) };
  }

  /** All of a finding but its measurement, which has the scenario's figures. */
  function tell(finding: Finding, t: Translate = inEnglish): string {
    if (finding.cause === undefined) return 'no cause';
    const { id, sentence, advice, lesson, fix } = finding.cause;
    const { at, edits } = factsOf(finding);
    return [
      `${id} (${lesson}): ${say(sentence, t).replace(/[\d.]+( s|초)/, 'N$1')}`,
      `${at}: ${say(advice, t)}`,
      ...(fix === undefined ? [] : [`[${say(fix.title, t)}]`, ...fix.sideEffects.map((each) => say(each, t))]),
      ...Object.entries(edits).flat(2),
    ].join('\n');
  }
  return { write, run, applyFix, fixUntilPassed, fixed, factsOf, tell };
}

const hasPods = ({ apiVersion }: KubernetesObject): boolean => apiVersion === 'apps/v1';
