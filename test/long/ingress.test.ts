// @module-tag fixed-ports
/** A real browser opens Ingresses, on a computer that does not give the lab the ports 80 and 443. */
import { cpSync } from 'node:fs';
import { createServer } from 'node:net';
import path from 'node:path';
import type { Browser } from 'playwright-core';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { launchChromium } from '../../scripts/browser.ts';
import { createTerminal, type Terminal } from '../../scripts/lesson/terminal.ts';
import { outsideAddresses } from '../../src/why/index.ts';
import { type LabProcess, spawnLab } from '../support/spawned-lab.ts';
import { buildProgram, type Program } from '../support/program.ts';
import { temporaryFolder } from '../support/temporary-folder.ts';

const patience = { timeout: 120_000, interval: 500 };
const squatters = [80, 443].map((port) =>
  createServer()
    .on('error', () => undefined)
    .listen(port, '127.0.0.1'),
);

const home = temporaryFolder();
let program: Program;
let cluster: LabProcess;
let terminal: Terminal;
let browser: Browser;
beforeAll(async () => {
  cpSync(path.join(import.meta.dirname, 'testdata/ingress'), home, { recursive: true });
  cpSync(path.join(import.meta.dirname, '../examples/guestbook.yaml'), path.join(home, 'guestbook.yaml'));
  program = await buildProgram();
  cluster = await spawnLab(program, home, ['--data-dir', path.join(home, 'lab')]);
  terminal = createTerminal(home, program.cliPath, cluster.kubeconfig);
  browser = await launchChromium();
});
afterAll(async () => {
  for (const server of squatters) server.close();
  await browser.close();
  terminal.dispose();
});

async function type(run: string): Promise<string> {
  const { output, hasFailed } = await terminal.run({ run });
  if (hasFailed) throw new Error(terminal.transcript + cluster.log());
  return output;
}

/** What Open in Browser opens, and the port for plain HTTP. */
async function addressOf(name: string): Promise<{ readonly address: string; readonly httpPort: number }> {
  const read = async () => JSON.parse(await type(`kubectl get ingress ${name} -o json`));
  await expect.poll(async () => outsideAddresses(await read(), 'Ingress'), patience).toHaveLength(1);
  const ingress = await read();
  const [address = ''] = outsideAddresses(ingress, 'Ingress');
  return { address, httpPort: ingress.status.loadBalancer.ingress[0].ports[0].port };
}

it('is redirected to HTTPS, gets the certificate of the Secret, and talks to the pod by a WebSocket', async () => {
  await type('docker run --rm -v .:/out alpine/openssl req -x509 -keyout /out/k -out /out/c -subj /CN=chat.localhost');
  await type('kubectl create secret tls chat --cert=c --key=k');
  await type('kubectl apply -f chat.yaml');
  await type('kubectl wait --for=condition=Ready pod/chat --timeout=120s');
  await type('kubectl create ingress chat "--rule=chat.localhost/*=chat:80,tls=chat"');
  const { address, httpPort } = await addressOf('chat');
  await expect((await browser.newPage()).goto(address)).rejects.toThrow('ERR_CERT_AUTHORITY_INVALID');
  const page = await browser.newPage({ ignoreHTTPSErrors: true });
  const response = await page.goto(`http://chat.localhost:${httpPort}/room`);
  expect(page.url()).toBe(`${address}/room`);
  expect(await response?.securityDetails()).toMatchObject({ subjectName: 'chat.localhost', protocol: 'TLS 1.3' });
  await expect.poll(() => page.title(), patience).toBe('https 403');
});

it('writes to the guestbook', async () => {
  await type('kubectl apply -f guestbook.yaml');
  await type('kubectl wait --for=condition=Available deployment --all --timeout=120s');
  await type('kubectl create ingress book "--rule=book.localhost/*=frontend:8091"');
  const page = await browser.newPage();
  const { address } = await addressOf('book');
  await page.goto(`http://${address}`);
  await page.locator('input').fill('Ahoy');
  await page.locator('button').click();
  const reloaded = async () => (await page.reload({ waitUntil: 'networkidle' })) && page.locator('body').innerText();
  await expect.poll(reloaded, patience).toContain('Ahoy');
});
