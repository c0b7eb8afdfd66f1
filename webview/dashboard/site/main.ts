import { messageOf } from '../../../src/base/index.ts';
import { type KnownSource, parseDashboard } from '../../../src/editor/dashboard/index.ts';
import { addStyles, element } from '../../shared/dom.ts';
import { say, setLanguage } from '../../shared/translate.ts';
import { Server } from './server.ts';
import { siteStyles } from './styles.ts';
import { Viewer } from './viewer.ts';

const container = document.querySelector<HTMLElement>('#viewer');
if (container === null) connectFileField();
else
  openViewer(container).catch((error) =>
    container.replaceChildren(element('p', { class: 'error', role: 'alert' }, `✕ ${messageOf(error)}`)),
  );

async function openViewer(parent: HTMLElement): Promise<void> {
  addStyles(siteStyles);
  const { root = '', uid } = parent.dataset;
  const server = new Server(root);
  const [language, sourcesJson, dashboardJson] = await Promise.all([
    server.read('language.json'),
    server.read('api/datasources'),
    uid && server.read(`api/dashboards/uid/${uid}`),
  ]);
  setLanguage(JSON.parse(language));
  const sources: readonly KnownSource[] = JSON.parse(sourcesJson);
  const parsed = dashboardJson ? parseDashboard(dashboardJson, sources) : undefined;
  if (parsed !== undefined && 'problem' in parsed) throw new Error(say(parsed.problem));

  const viewer = new Viewer(server, sources, parsed?.dashboard);
  parent.replaceChildren(viewer.root);
  document.addEventListener('visibilitychange', viewer.refresh);
  matchMedia('(prefers-color-scheme: dark)').addEventListener('change', viewer.refresh);
  viewer.refresh();
}

/** On the import page, a chosen file goes into the text field, which the form posts. */
function connectFileField(): void {
  const chooser = document.querySelector<HTMLInputElement>('input[type=file]');
  const field = document.querySelector('textarea');
  const lengthMax = 2 * 1024 * 1024 + 1; // one more than the server takes, so that it names the limit
  chooser?.addEventListener('change', () => {
    const file = chooser.files?.[0];
    if (field === null || file === undefined) return;
    const reader = new FileReader(); // unlike Blob.text(), it recognises UTF-16 by its byte order mark
    reader.addEventListener('load', () => {
      field.value = String(reader.result).slice(0, lengthMax);
    });
    reader.readAsText(file.slice(0, 2 * (lengthMax + 1)));
  });
}
