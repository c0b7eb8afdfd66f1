import type { Translate } from '../../../base/index.ts';
import type { FinalNotice } from './page-commands.ts';

/** What the page can show in place of the editor. */
export type NoticeName =
  | FinalNotice
  | 'loading'
  | 'starting'
  | 'opening'
  | 'insecure'
  | 'lacking'
  | 'phone'
  | 'elsewhere'
  | 'new-tab'
  | 'no-pages';

/** A notice's texts. All but those that come while the site loads also link to the handbook. */
export interface Notice {
  readonly text: string;
  readonly button?: string;
  readonly isProgress?: true;
}

/** Chrome and Safari got `URL.canParse` in these versions. Firefox 120 starts no panel, and 121 is untried. */
const oldest = { chromium: 120, firefox: 122, safari: 17 } as const;

/** All notices in one language. The build writes them into index.html. */
export function listNotices(t: Translate): Readonly<Record<NoticeName, Notice>> {
  const reload = t('Reload the page');
  return {
    loading: { text: t('Loading the editor. The first visit downloads about 10 MB.'), isProgress: true },
    starting: { text: t('Loading the lab and your work.'), isProgress: true },
    opening: { text: t('Opening the lesson.'), isProgress: true },
    insecure: { text: t('Drydock needs an address that begins with https://, or one on localhost.') },
    lacking: {
      text: t(
        'This browser lacks something that Drydock needs. Use Chrome {0}, Edge {0}, Firefox {1} or Safari {2}, or a later version.',
        oldest.chromium,
        oldest.firefox,
        oldest.safari,
      ),
      button: t('Export my stored work'),
    },
    phone: {
      text: t('The lab needs a keyboard and a wide screen. On a phone, you can read all lessons in the handbook.'),
      button: t('Open the lab anyway'),
    },
    elsewhere: {
      text: t('Drydock is open in another tab. If you continue here, that tab saves its work and stops.'),
      button: t('Continue here'),
    },
    'new-tab': { text: t('The browser opens a new tab only after a click.'), button: t('Open the page') },
    'no-pages': {
      text: t(
        'This window has no service workers, so it can’t show the lab’s pages. Use curl in the terminal instead.',
      ),
      button: t('Close'),
    },
    'handed-over': {
      text: t('This tab has stopped, because Drydock was opened in another tab. Your saved work is there.'),
      button: reload,
    },
    'data-deleted': {
      text: t(
        'This tab has stopped, because the browser has deleted the site’s data. If you have an export, reload the page and choose “Import…” on the course map.',
      ),
      button: reload,
    },
    'newer-format': {
      text: t('A newer Drydock has stored your work in this browser. Nothing was changed.'),
      button: reload,
    },
    'no-storage': {
      text: t('The browser does not let Drydock store your work. Allow this site to store data.'),
      button: reload,
    },
    failed: { text: t('Drydock could not be loaded. Check your connection.'), button: reload },
  };
}

/** The texts of the page that belong to no notice. */
export const listPageTexts = (t: Translate) => ({
  handbook: t('Read the handbook'),
  licences: t('Licences'),
  noScript: t('Drydock needs JavaScript.'),
});
