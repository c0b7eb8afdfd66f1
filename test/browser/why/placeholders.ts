import { runCommand, webviewWith } from '../../../scripts/browser.ts';
import { inKorean as t } from '../../support/window/korean.ts';
import type { UserWindow } from '../../support/window/user-window.ts';
import { applyInExplorer, partsOf } from '../../support/window/walk.ts';

const deployment = (name: string, image: string, variable: string): string => `apiVersion: apps/v1
kind: Deployment
metadata: { name: ${name} }
spec:
  selector: { matchLabels: { app: ${name} } }
  template:
    metadata: { labels: { app: ${name} } }
    spec:
      containers:
        - name: ${name}
          image: ${image}
          env: [{ name: ${variable}, value: db }]
`;
export const placeholderFiles = {
  Dockerfile: 'FROM eclipse-temurin:21\n',
  'db.yaml': `${deployment('db', 'mysql:8.0', 'MYSQL_ROOT_PASSWORD')}---
apiVersion: v1
kind: Service
metadata: { name: db }
spec: { selector: { app: db }, ports: [{ port: 3306 }] }
`,
  'api.yaml': deployment('api', 'nginx', 'DB_HOST'),
};

/** A project with programs that the lab can't run. */
export async function meetPlaceholders({ page, step }: UserWindow): Promise<void> {
  const { picture } = partsOf(page);
  const open = (name: string): Promise<void> => page.locator('.explorer-item', { hasText: name }).dblclick();
  await step('a FROM line says what the lab cannot run', async () => {
    await open('Dockerfile');
    await page.locator('.squiggly-info').waitFor();
  });
  await step('a placeholder is marked above its manifest and in the graph', async () => {
    await open('db.yaml');
    await applyInExplorer(page, 'db.yaml');
    await page.locator('.codelens-decoration', { hasText: t('placeholder') }).waitFor();
    await runCommand(page, 'Drydock: Open Graph');
    await webviewWith(page, '.pod.placeholder');
    await picture('placeholder-note');
  });
  await step('it is a problem once an app needs it', async () => {
    await applyInExplorer(page, 'api.yaml');
    const graph = await webviewWith(page, '.problems');
    await graph.getByText(t('These apps need it: {0}.', 'api')).waitFor();
    await graph.getByTitle(t('needs {0}', 'MySQL')).waitFor(); // a narrow card has no room for its note
    await picture('placeholder-needed');
    await graph.locator('[data-view=objects]').click();
    await graph
      .locator('svg text', { hasText: t('placeholder') })
      .first()
      .waitFor();
    await picture('placeholder-objects');
  });
}
