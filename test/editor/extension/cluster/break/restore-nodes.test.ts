// @module-tag mocks-vscode
import { expect, it, onTestFinished, vi } from 'vitest';
import { readLessonAt } from '../../../../../scripts/lesson/course.ts';
import {
  mayRestoreNodesOf,
  restoreNodesAfterAsking,
} from '../../../../../src/editor/extension/cluster/break/restore-nodes.ts';
import { answerQuestionsWith } from '../../../../../src/editor/extension/ui/ask.ts';
import { startNodeLab } from '../../../../lab/cluster/node-config/harness.ts';

vi.mock('vscode', () => import('../../../../support/fake-vscode.ts'));

it('asks before a clean-up restores files of a node that is not the lesson’s own', async () => {
  const [lab, lesson] = await Promise.all([startNodeLab(), readLessonAt('join-node', 'en')]);
  const asked: (string | undefined)[] = [];
  answerQuestionsWith(({ detail }) => void asked.push(detail));
  onTestFinished(() => lab.stop());
  const resources = lesson.resources.map((machine) => ({ ...machine, name: 'node-2' }));
  const mayRestore = (other = {}) => lab.passUntil(mayRestoreNodesOf(lab, { ...lesson, resources, ...other }));
  await lab.ssh('node-1', 'true');
  await lab.ssh('node-2', 'echo >> /var/lib/kubelet/config.yaml');
  expect([await mayRestore(), asked]).toEqual([true, []]);
  await lab.ssh('node-1', 'echo >> /etc/kubernetes/manifests/kube-apiserver.yaml');
  expect([await mayRestore({ nodes: undefined }), asked]).toEqual([true, []]);
  expect([await mayRestore(), asked]).toEqual([false, [expect.stringMatching(/encryption.*\nnode-1: \S+$/)]]);
});

it('does not name the broken file of an exercise, and says that this is no solution', async () => {
  const lab = await startNodeLab();
  const asked: (string | undefined)[] = [];
  answerQuestionsWith(({ detail }) => void asked.push(detail));
  onTestFinished(() => lab.stop());
  await lab.ssh('node-1', 'echo >> /etc/kubernetes/manifests/kube-apiserver.yaml');
  await lab.passUntil(restoreNodesAfterAsking(lab, true));
  expect(asked).toEqual(['In a puzzle or task on nodes, this does not count as a solution.']);
});
