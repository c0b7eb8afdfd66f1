import { writeFileSync } from 'node:fs';
import path from 'node:path';
import { runCommand } from '../../../scripts/browser.ts';
import { until } from '../../../scripts/lesson/until.ts';
import { lockHolder } from '../../../src/platform/real/index.ts';
import { terminalOf } from '../../support/window/terminal-parts.ts';
import { partsOf, type Walk } from '../../support/window/walk.ts';
import { applyApp, typeApp } from '../typing-steps.ts';
import type { Window } from '../typing-window.ts';

/** It matches every write, and its Service does not exist. */
const webhook = `apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingWebhookConfiguration
metadata: { name: dead }
webhooks:
  - name: dead.example.com
    admissionReviewVersions: [v1]
    sideEffects: None
    clientConfig: { service: { namespace: default, name: gone } }
    rules: [{ apiGroups: ['*'], apiVersions: ['*'], operations: ['*'], resources: ['*/*'] }]
`;

/** A learner locks the lab with a webhook, restarts it, types an app, and recovers without Reset. */
export async function recoverFromDeadWebhook(walk: Walk, window: Window): Promise<void> {
  const { step } = walk;
  const { page, lab, workspace } = window;
  const { lens, toast, picture } = partsOf(page);
  const run = async (line: string, answer: string): Promise<void> => {
    await runCommand(page, 'Drydock: Open Drydock Terminal');
    const terminal = terminalOf(page);
    await terminal.prompt();
    await terminal.enter(line);
    await terminal.shows(answer);
    await runCommand(page, 'View: Toggle Panel Visibility');
  };
  await step('the lab restarts with a dead webhook for everything', async () => {
    writeFileSync(path.join(workspace, 'webhook.yaml'), webhook);
    await runCommand(page, 'Drydock: Start Cluster');
    await page.locator('.statusbar-item', { hasText: 'My lab · ' }).waitFor();
    await run('kubectl apply -f webhook.yaml', 'dead created');
    const before = await lockHolder(lab);
    await runCommand(page, 'Drydock: Restart Cluster');
    await until(
      () => 'no new cluster process',
      async () => ![before, undefined].includes(await lockHolder(lab)),
    );
    await run('until kubectl get namespace/default -o jsonpath={.status.phase}; do sleep 1; done', 'Active');
    await window.clear();
  });
  await typeApp(walk, window, ['Enter', 'pausing', 'fast', 'Tab']);
  await step('the webhook refuses Apply, and kubectl removes it', async () => {
    await lens('Apply all (4)').click();
    await toast('dead.example.com').waitFor();
    await picture('dead-webhook-refused');
    await runCommand(page, 'Notifications: Clear All Notifications');
    await run('kubectl delete -f webhook.yaml', '"dead" deleted');
  });
  await applyApp(walk, window, 'Apply all (4)');
}
