import { expect, it } from 'vitest';
import { startSimulatedLab } from '../../support/simulated-lab.ts';
import { openScriptShell } from './script-shell.ts';

it('the scheduler and the controllers count their work, and both hold their Lease', async () => {
  const cluster = await startSimulatedLab({ nodes: 3 });
  const shell = await openScriptShell(cluster);
  await shell.run(`kubectl create job once --image=busybox -- true
kubectl run large --image=nginx --overrides='{"spec":{"nodeSelector":{"disk":"ssd"}}}'
kubectl create -f - <<EOF
{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: data}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}
EOF
sleep 10s`);
  const metrics = [...(cluster.cluster.controlPlanes.planes[0]?.metrics.values() ?? [])]
    .map((registry) => registry.text())
    .join('');
  const leases = await shell.run(
    'kubectl get leases -n kube-system -o custom-columns=:.metadata.name,:.spec.holderIdentity',
  );
  await shell.close();
  await cluster.stop();
  const wanted =
    /^(job_controller.*finished|pv_collector|scheduler_pending|scheduler_schedule.*"scheduled"|workqueue_(depth|retries).*"job")/;
  expect(
    metrics
      .split('\n')
      .filter((line) => wanted.test(line))
      .sort(),
  ).toMatchInlineSnapshot(`
    [
      "job_controller_job_pods_finished_total{completion_mode="NonIndexed",result="failed"} 0",
      "job_controller_job_pods_finished_total{completion_mode="NonIndexed",result="succeeded"} 1",
      "job_controller_jobs_finished_total{completion_mode="NonIndexed",reason="CompletionsReached",result="succeeded"} 1",
      "pv_collector_unbound_pvc_count{namespace="default",storage_class="standard",volume_attributes_class=""} 1",
      "scheduler_pending_pods{queue="active"} 0",
      "scheduler_pending_pods{queue="backoff"} 0",
      "scheduler_pending_pods{queue="gated"} 0",
      "scheduler_pending_pods{queue="unschedulable"} 1",
      "scheduler_schedule_attempts_total{profile="default-scheduler",result="scheduled"} 1",
      "workqueue_depth{name="job"} 0",
      "workqueue_retries_total{name="job"} 0",
    ]
  `);
  // The pod of the Job got its node at once. The other one fits nowhere, so the scheduler looked for victims.
  expect(metrics).toContain('\nscheduler_pod_scheduling_attempts_bucket{le="1"} 1\n');
  expect(metrics).toMatch(/^scheduler_preemption_attempts_total [1-9]/m);
  const count = (name: string) =>
    Number(new RegExp(`^workqueue_${name}\\{name="job"\\} (\\d+)`, 'm').exec(metrics)?.[1]);
  expect(count('adds_total')).toBeGreaterThan(1);
  expect([count('queue_duration_seconds_count'), count('work_duration_seconds_count')]).toEqual(
    new Array(2).fill(count('adds_total')),
  );
  expect(leases).toMatchInlineSnapshot(`
    "
    kube-controller-manager   node-1
    kube-scheduler            node-1
    "
  `);
});

it('the metrics follow a failing Job, an ephemeral volume and a node that dies', async () => {
  const cluster = await startSimulatedLab({ nodes: 3 });
  const shell = await openScriptShell(cluster);
  await shell.run(`kubectl create -f - <<EOF
{apiVersion: batch/v1, kind: Job, metadata: {name: fails}, spec: {backoffLimit: 1, ttlSecondsAfterFinished: 5, template: {spec: {restartPolicy: Never, containers: [{name: c, image: busybox, command: ['false']}]}}}}
---
{apiVersion: v1, kind: Pod, metadata: {name: scratch}, spec: {containers: [{name: c, image: nginx}], volumes: [{name: v, ephemeral: {volumeClaimTemplate: {spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}}}], nodeSelector: {kubernetes.io/hostname: node-1}}}
EOF
kubectl run picky --image=nginx --overrides='{"spec":{"nodeSelector":{"disk":"ssd"}}}'
sleep 60s
kubectl label node node-3 disk=ssd
sleep 10s
stop-node node-3
sleep 400s`);
  // Upstream's name of a zone has a zero byte in it.
  const lines = [...(cluster.cluster.controlPlanes.planes[0]?.metrics.values() ?? [])].flatMap((registry) =>
    registry.text().replaceAll('\0', '0').split('\n'),
  );
  await shell.close();
  await cluster.stop();
  const wanted =
    /^(ephemeral|job_controller_job_(pods_creation|syncs)|node_collector_(zone|un|ev)|scheduler_(cache|queue)|(root_ca|taint|ttl|scheduler_pod_scheduling_sli).*_(count|total))/;
  expect(lines.filter((line) => wanted.test(line)).sort()).toMatchInlineSnapshot(`
    [
      "ephemeral_volume_controller_create_total 1",
      "job_controller_job_pods_creation_total{reason="new",status="succeeded"} 1",
      "job_controller_job_pods_creation_total{reason="recreate_terminating_or_failed",status="succeeded"} 1",
      "job_controller_job_syncs_total{action="pods_created",completion_mode="NonIndexed",result="success"} 2",
      "job_controller_job_syncs_total{action="tracking",completion_mode="NonIndexed",result="success"} 7",
      "node_collector_evictions_total{zone=":0:zone-a"} 0",
      "node_collector_evictions_total{zone=":0:zone-b"} 0",
      "node_collector_evictions_total{zone=":0:zone-c"} 1",
      "node_collector_unhealthy_nodes_in_zone{zone=":0:zone-a"} 0",
      "node_collector_unhealthy_nodes_in_zone{zone=":0:zone-b"} 0",
      "node_collector_unhealthy_nodes_in_zone{zone=":0:zone-c"} 1",
      "node_collector_zone_health{zone=":0:zone-a"} 100",
      "node_collector_zone_health{zone=":0:zone-b"} 100",
      "node_collector_zone_health{zone=":0:zone-c"} 0",
      "node_collector_zone_size{zone=":0:zone-a"} 1",
      "node_collector_zone_size{zone=":0:zone-b"} 1",
      "node_collector_zone_size{zone=":0:zone-c"} 1",
      "root_ca_cert_publisher_sync_duration_seconds_count{code="200"} 4",
      "root_ca_cert_publisher_sync_total{code="200"} 4",
      "scheduler_cache_size{type="assumed_pods"} 0",
      "scheduler_cache_size{type="nodes"} 3",
      "scheduler_cache_size{type="pods"} 2",
      "scheduler_pod_scheduling_sli_duration_seconds_count{attempts="1"} 2",
      "scheduler_pod_scheduling_sli_duration_seconds_count{attempts="2"} 2",
      "scheduler_queue_incoming_pods_total{event="BackoffComplete",queue="active"} 1",
      "scheduler_queue_incoming_pods_total{event="NodeUpdateNodeLabel",queue="active"} 1",
      "scheduler_queue_incoming_pods_total{event="ScheduleAttemptFailure",queue="unschedulable"} 2",
      "scheduler_queue_incoming_pods_total{event="Storage",queue="backoff"} 1",
      "scheduler_queue_incoming_pods_total{event="UnschedulablePodAdd",queue="active"} 4",
      "taint_eviction_controller_pod_deletion_duration_seconds_count 1",
      "taint_eviction_controller_pod_deletions_total 1",
      "ttl_after_finished_controller_job_deletion_duration_seconds_count 1",
    ]
  `);
});

it('a zone has a counter of evictions only while it has nodes', async () => {
  const cluster = await startSimulatedLab({ nodes: 3 });
  const shell = await openScriptShell(cluster);
  await shell.run(`sleep 10s
kubectl label node node-2 --overwrite topology.kubernetes.io/zone=zone-x
stop-node node-3
kubectl delete node node-3
sleep 10s`);
  const metrics = [...(cluster.cluster.controlPlanes.planes[0]?.metrics.values() ?? [])].map((each) => each.text());
  await shell.close();
  await cluster.stop();
  expect(metrics.join('').match(/^node_collector_evictions_total.*/gm)).toEqual([
    'node_collector_evictions_total{zone=":\0:zone-a"} 0',
    'node_collector_evictions_total{zone=":\0:zone-x"} 0',
  ]);
});
