// @module-tag browser-only
import { expect } from 'vitest';
import { createVisitor, runInTerminal, startSite } from '../support/site/site-tab.ts';
import { outputOf, visitWithTerminal } from '../support/site/site-terminal.ts';
import { it } from '../support/window/fixture.ts';

const server =
  'require("http").createServer((_, answer) => answer.end("hi")).listen(8080); process.on("SIGTERM", process.exit)';

it('a trial on the site has a lab of its own, which ends with it', async ({ browser, scratch, steps: { step } }) => {
  const site = await startSite(scratch);
  const page = await (await createVisitor(browser, site, {})).context.newPage();
  await visitWithTerminal(page, site.url);
  const countPrograms = (): number => page.workers().filter((worker) => worker.url().includes('node-worker')).length;
  const print = '--dry-run=client -o yaml';
  const write = [
    'mkdir shop',
    `kubectl create deployment shop --image=node:24 --port=8080 ${print} -- node -e '${server}' > shop/app.yaml`,
    `kubectl create service loadbalancer shop --tcp=8080 ${print} > shop/service.yaml`,
  ];
  await runInTerminal(page, `${write.join('; ')}; clear; echo wrote $((1))`, 'wrote 1');

  await step('finds a weakness while the user’s lab runs the same app', async () => {
    await runInTerminal(page, 'drydock run shop; echo ran $?', 'ran 0');
    const before = await outputOf(page, 'kubectl get pods -o name');
    await runInTerminal(page, 'drydock trial shop --scenario rollout/shop; echo tried $?', 'tried 1');
    expect(await outputOf(page, 'kubectl get pods -o name')).toBe(before);
    expect(await outputOf(page, 'curl -s localhost:8080')).toBe('hi');
    await expect.poll(countPrograms).toBe(1);
  });

  await step('ends its programs after kill -9', async () => {
    await runInTerminal(page, 'clear; drydock trial shop > /dev/null 2>&1 & echo started $((1))', 'started 1');
    await expect.poll(countPrograms, { timeout: 60_000 }).toBeGreaterThan(1);
    await runInTerminal(page, 'kill -9 $!; echo killed $((1))', 'killed 1');
    await expect.poll(countPrograms, { timeout: 60_000 }).toBe(1);
  });
});
