/** Stores something in each of a release's formats. check-lab.ts looks for it again. */
import { mkdirSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { expect } from 'vitest';
import { formerAlpine } from './former-alpine.ts';
import type { StoredLab } from './stored-lab.ts';

const manifest = (name: string) => path.join(import.meta.dirname, 'testdata', name);

/** Objects of many kinds, and enough writes for a snapshot. The first release makes one after 16 MiB of log. */
export async function fillStore(lab: StoredLab, logMiB: number): Promise<void> {
  await lab.run('kubectl apply -f', manifest('objects.yaml'));
  const metadata = { name: 'turtle', namespace: 'shop', labels: { kept: 'yes' } };
  const ship = { apiVersion: 'example.com/v1', kind: 'Ship', metadata, spec: { name: '거북선' } };
  writeFileSync(lab.file('ship.json'), JSON.stringify(ship));
  await lab.soon('kubectl apply -f ship.json');
  await lab.run('kubectl rollout status -n shop deploy/web');
  await lab.run('kubectl create configmap gone --from-literal=word=past');
  writeFileSync(
    lab.file('revision'),
    await lab.run('kubectl get configmap gone -o jsonpath={.metadata.resourceVersion}'),
  );
  await lab.run('kubectl delete configmap gone');
  writeFileSync(lab.file('zeros'), '0'.repeat(900 * 1024)); // they take no room in the recorded archive
  for (let count = 0; count * 0.85 < logMiB; count++) {
    await lab.run('kubectl create configmap filler --from-file=zeros');
    await lab.run('kubectl delete configmap filler');
  }
}

/** What only later releases have: claims, Docker, Helm, etcd's own keys, a backup and the past. */
export async function fillTools(lab: StoredLab): Promise<void> {
  await lab.soon(
    'kubectl exec db-0 -- sh -c',
    'echo 안녕 >/data/note; ln -sf note /data/link; chmod 640 /data/note; sync',
  );
  mkdirSync(lab.file('image'));
  writeFileSync(lab.file('image', 'Dockerfile'), 'FROM busybox\nRUN echo in-image >/built\n');
  await lab.run('docker build -t me/app image');
  await lab.run('docker login -u me -p any');
  await lab.run('docker push me/app');
  await lab.run('docker network create harbour');
  await lab.run(
    'docker run --name kept --network harbour -v notes:/v me/app sh -c',
    'test -f /layer && cat /built /v/file /layer; echo in-volume >/v/file; echo in-layer >/layer',
  );
  await lab.run('helm create chart');
  await lab.run('helm install web ./chart');
  await lab.run('helm upgrade web ./chart --set replicaCount=2');
  await lab.run('etcdctl put /mine/key 값');
  await lab.run('kubectl create configmap saved --from-literal=word=backup');
  await lab.run('etcdctl snapshot save backup.db');
  await lab.run('kubectl delete configmap saved');
  await sleep(11_000); // a replaced log moves to the past after ten seconds
}

/** An edited configuration of a kubelet, and a static pod. */
export async function fillNodeConfig(lab: StoredLab): Promise<void> {
  const pod = await lab.run('kubectl run static --image=nginx --dry-run=client -o json');
  await lab.run('ssh node-2', `echo '${pod}' >/etc/kubernetes/manifests/static.json`);
  await lab.run('ssh node-2', 'echo "maxPods: 42" >>/var/lib/kubelet/config.yaml; systemctl restart kubelet');
  await lab.soon('kubectl exec static-node-2 -- true');
}

/** What 3bbbc089 takes and later releases refuse: its digest of an image, and a release with a Job of `v1`. */
export async function fillFormerNames(lab: StoredLab): Promise<void> {
  await lab.run(`kubectl create deployment pinned --image=${formerAlpine.inPod} -- sleep 1d`);
  await lab.run('helm create wrong');
  writeFileSync(lab.file('wrong', 'templates', 'job.yaml'), 'apiVersion: v1\nkind: Job\nmetadata: {name: wrong}\n');
  await expect(lab.run('helm install failed ./wrong')).rejects.toThrow();
  await lab.run('helm status failed');
}

/** A table in PostgreSQL. Its files have several MB. */
export async function fillPostgres(lab: StoredLab): Promise<void> {
  await lab.run('kubectl apply -f', manifest('postgres.yaml'));
  await lab.soon('kubectl exec pg -- psql -U postgres -c', "create table notes as select '안녕' as word");
}

/** Moves the store to three members. */
export async function fillRaft(lab: StoredLab): Promise<void> {
  await lab.run('kubectl scale controlplane lab --replicas=3');
  const roles = async () => (await lab.soon('kubectl get raftmembers')).match(/Leader|Follower/g);
  await expect.poll(roles, { timeout: 60_000, interval: 500 }).toHaveLength(3);
}

/** Makes a last write, and lists the objects in objects.json. */
export async function noteObjects(lab: StoredLab, lastName = 'last'): Promise<void> {
  await lab.soon(`kubectl create configmap ${lastName}`);
  await lab.run(`kubectl label configmap ${lastName} kept=yes`);
  writeFileSync(lab.file('objects.json'), JSON.stringify(await lab.keptObjects()));
}
