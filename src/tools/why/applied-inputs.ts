import { apiVersionOf } from '../../kubernetes/api/index.ts';
import type { Reason } from '../../why/index.ts';
import { type Kubectl, pathOf } from '../kubectl/index.ts';
import type { AppliedRenderings } from './applied-renderings.ts';
import type { Findings } from './findings.ts';
import { hiddenNamespacesIn } from './hidden-paths.ts';
import { type NoteScope, withInputNotes } from './input-notes.ts';
import { showPath } from './origins.ts';

/** The reasons of `drydock why`, with what the inputs of the applied sources did. Never rejects. */
export async function withAppliedInputs(
  kubectl: Kubectl,
  renderings: AppliedRenderings,
  findings: Findings,
): Promise<readonly Reason[]> {
  const { machine } = kubectl;
  return withInputNotes(findings.reasons, scopeOf(kubectl, findings), {
    applied: findings.isApiDown || findings.isEtcdDown ? [] : await renderings.sources(),
    hidden: hiddenNamespacesIn(machine.environment),
    async judge(applied, problems) {
      const { source, rendering } = (await renderings.ofSource(applied)) ?? {};
      if (source === undefined || rendering === undefined || 'failure' in rendering) return [];
      const { judgeInputs } = await import('../../project/index.ts');
      return judgeInputs(machine.files, source, await rendering.trace(), problems);
    },
    show: async ({ file, line }) => `${await showPath(machine, file)}:${line}`,
  });
}

function scopeOf({ api, mapper }: Kubectl, { request, subject, namespace }: Findings): NoteScope {
  if (request !== undefined) return { type: 'none' };
  if (subject !== undefined) return { type: 'object', ref: subject };
  return {
    type: 'namespace',
    namespace,
    async findLive({ kind, name, namespace: own }) {
      const mapping = await mapper.ofArgument(kind.toLowerCase());
      await api.get(pathOf(mapping, own, name));
      return { apiVersion: apiVersionOf(mapping), kind, name, ...(own !== '' && { namespace: own }) };
    },
  };
}
