import assert from 'node:assert/strict';
import { runCommand, webviewWith } from '../../../scripts/browser.ts';
import { inKorean } from '../../support/window/korean.ts';
import { terminalOf } from '../../support/window/terminal-parts.ts';
import type { UserWindow } from '../../support/window/user-window.ts';
import { partsOf } from '../../support/window/walk.ts';

/** With its path, so that a real minikube on this computer never gets these commands. */
const minikube = '/usr/bin/minikube';

/** The commands of minikube that need VS Code. The last one leaves a new lab. */
export async function useMinikube({ page, step }: UserWindow): Promise<void> {
  const { picture } = partsOf(page);
  const terminal = terminalOf(page);
  await step('minikube dashboard opens the graph', async () => {
    await runCommand(page, 'Drydock: Open Drydock Terminal');
    await terminal.prompt();
    await terminal.enter(`kubectl run web --image=nginx; ${minikube} dashboard`);
    await webviewWith(page, '.pod.ready');
    await picture('minikube-dashboard');
  });
  await step('a Docker container that has exited says why in the graph', async () => {
    await terminal.enter('docker run -d --name db postgres:16; docker run -d --name site -p 80 nginx');
    const graph = await webviewWith(page, '.uses-docker');
    await graph.locator('.tools .problems').click();
    await graph
      .locator('.dk-error')
      .getByRole('button', { name: `${inKorean('Why?')} db` })
      .click();
    await graph.locator('.why-strip', { hasText: 'POSTGRES_PASSWORD' }).waitFor();
    await picture('docker-why');
    await graph.getByRole('button', { name: `${inKorean('Logs')} db` }).click();
    await terminal.shows('superuser password is not specified');
    await graph.getByRole('button', { name: `${inKorean('Shell')} site` }).click();
    await terminal.shows(/docker exec -it site sh\n.*#/);
    await picture('docker-shell');
    await page.keyboard.type('exit\n');
    await terminal.prompt();
    await terminal.enter('docker rm -f db site');
    await graph.locator('.why-strip').waitFor({ state: 'hidden' });
  });
  await step('minikube service opens the browser', async () => {
    const opened = page.context().waitForEvent('page');
    await terminal.enter(`kubectl expose pod web --type=NodePort --port=80; ${minikube} service web`);
    const site = await opened;
    assert.equal(await site.locator('h1').innerText(), 'Welcome to nginx!');
    await site.close();
  });
  await step('minikube stop and start keep the objects', async () => {
    await terminal.enter(`${minikube} stop; ${minikube} status; ${minikube} start && kubectl get pod -o name`);
    await terminal.shows(/host: Stopped.*pod\/web/s);
  });
  await step('minikube delete resets the lab only if the user agrees', async () => {
    for (const [button, count] of [
      ['Cancel', 1],
      ['초기화', 0],
    ] as const) {
      await terminal.enter(`${minikube} delete; echo pods=$(kubectl get pod -o name | wc -l)`);
      await page.locator('.monaco-dialog-box .monaco-button', { hasText: button }).click();
      await terminal.shows(`pods=${count}`);
    }
    await picture('minikube-delete');
  });
}
