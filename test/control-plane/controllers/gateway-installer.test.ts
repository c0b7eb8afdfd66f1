import { expect, it } from 'vitest';
import { startSimulatedLab } from '../../support/simulated-lab.ts';
import { openScriptShell } from './script-shell.ts';

const label = 'kubectl label namespace kube-system lab.drydock.dev/gateway-api';
const policy = `kubectl apply -f - <<EOF
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata: {name: closed}
spec:
  matchConstraints:
    resourceRules: [{apiGroups: [apiextensions.k8s.io], apiVersions: [v1], operations: [CREATE], resources: ['*']}]
  validations: [{expression: 'false'}]
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata: {name: closed}
spec: {policyName: closed, validationActions: [Deny]}
EOF`;

it('is named by kubectl, and makes the class beside a policy that denies its definitions', async () => {
  const cluster = await startSimulatedLab({ nodes: 1 });
  const { run, close } = await openScriptShell(cluster);
  expect(await run('kubectl get gatewayclass')).toMatch(`${label}=on`);
  await run(`${label}=on\nsleep 5s\n${label}-`);
  expect(await run('kubectl delete gatewayclass nginx')).toMatch('deleted');
  expect(await run(policy)).toMatch(/created.*created/s);
  await run(`sleep 3s\n${label}=on\nsleep 5s`);
  expect(await run('kubectl get gatewayclass')).toMatch(/nginx +lab.drydock.dev\/gateway +True/);
  await close();
  await cluster.stop();
});
