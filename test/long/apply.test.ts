import { afterAll, describe, it } from 'vitest';
import { describeApply } from '../editor/extension/cluster/apply/apply-law.ts';
import { createHome } from '../editor/extension/cluster/other-cluster/home.ts';
import { startLabServer } from '../editor/extension/cluster/other-cluster/lab-server.ts';
import { findKubectls } from '../tools/kubectl/kubectl.ts';
import { hasKubernetes, startKubernetes } from './kube-apiserver.ts';
import { shareOf } from './sample.ts';

/* The editor's Apply beside the real kubectl. SEEDS is the number of series of edits. */
const runs = Number(process.env['SEEDS'] ?? shareOf(40));
const kubectl = findKubectls()[0]?.path;
const lab = await startLabServer();
const kubernetes = hasKubernetes && kubectl !== undefined ? await startKubernetes() : undefined;

describe('in the lab', () => {
  if (kubectl === undefined) return it.skip('needs kubectl on the PATH');
  describeApply(lab, runs, kubectl);
});

describe('on the real kube-apiserver', () => {
  if (kubernetes === undefined) return it.skip('needs kubectl, the control plane and etcd on the PATH');
  const home = createHome();
  afterAll(() => kubernetes.stop());
  describeApply({ home, admin: kubernetes.admin }, runs, kubectl);
});
