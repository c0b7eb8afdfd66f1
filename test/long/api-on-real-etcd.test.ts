import { afterAll, beforeAll, beforeEach, describe } from 'vitest';
import { reviveStoredValue } from '../../src/control-plane/apiserver/index.ts';
import type { Store } from '../../src/control-plane/etcd/index.ts';
import { openRemoteStore } from '../../src/control-plane/etcd/remote/index.ts';
import { realClock } from '../../src/platform/real/index.ts';
import { defaults } from '../control-plane/apiserver/harness.ts';
import { type RealEtcd, startRealEtcd } from './etcd-members.ts';
import { needsEtcd } from './etcd-program.ts';

const suites: string[] = [
  'admission/resource-quota',
  'authorization/rbac.property',
  'behaviour',
  'registry/access-explanations',
  'registry/component-statuses',
  'registry/create-update',
  'registry/delete',
  'registry/field-management',
  'registry/list',
  'registry/policy-parameters',
  'registry/service-addresses',
  'registry/services',
  'registry/subresources',
  'registry/volumes',
];

/** These expect objects that share their parts, a watch that starts at once, or one write to delete a pod. */
const onlyInProcess =
  /^(keeps what is not the client's|ends at timeoutSeconds|in the field selector|gives a running pod)/;

describe('the API on a real etcd', needsEtcd, () => {
  let etcd: RealEtcd;
  let store: Store | undefined;
  beforeAll(async () => {
    etcd = await startRealEtcd(1);
    defaults.openStore = async () => {
      await store?.close();
      etcd.etcdctl('del', '/', '--prefix');
      store = await openRemoteStore({ addresses: etcd.addresses, revive: reviveStoredValue, clock: realClock });
      return store;
    };
  });
  beforeEach(({ task, skip }) => skip(onlyInProcess.test(task.name), 'it needs a store in this process'));
  afterAll(async () => {
    await store?.close();
    await etcd.stop();
  });

  for (const name of suites)
    describe(name, () => import(/* @vite-ignore */ `../control-plane/apiserver/${name}.test.ts`));
});
