import type { Language } from '../../../base/index.ts';
import type { CacheState } from '../offline/protocol.ts';

/** The scheme of the user's files. VS Code keeps `file` for itself. */
export const tabScheme = 'lab';
/** The folder that the window has open. */
export const workFolder = '/home/learner/work';
/** Where the site has the panels' scripts. It is not in `dist`, which a usual .gitignore drops. */
export const panelFolder = 'panels';
/** The name of the database and of the Web Lock. */
export const storageName = 'drydock';

/** What a link to the site asks for. */
export interface Link {
  readonly lesson?: string | undefined;
  readonly step?: string | undefined;
  /** Of an exercise or an exam. */
  readonly code?: string | undefined;
  readonly language: Language | undefined;
  /** Set if the link has a lesson, a step or a code that has not the form of one. Such a text goes no further. */
  readonly malformed: 'lesson' | 'step' | 'code' | undefined;
}

/** What the page knows about this visit. */
export interface Visit {
  readonly link: Link;
  /** True if the last tab was closed or reloaded. After a shutdown it may be false, although nothing has crashed. */
  readonly wasClosed: boolean;
  readonly cache: CacheState;
}

/** A notice that covers the editor for good, because the tab can't store its files. */
export type FinalNotice = 'handed-over' | 'data-deleted' | 'newer-format' | 'no-storage' | 'failed';

/** How much one upload may have. */
export interface UploadLimits {
  /** With 1, the dialog lets the user choose only one. */
  readonly filesMax: number;
  /** A larger file is not read, and comes without `base64`. */
  readonly fileBytesMax: number;
  /** For all files that are read. */
  readonly totalBytesMax: number;
}

/** How the dialog for files of the computer has ended. A browser opens it only shortly after a click or a key. */
export type Upload =
  | { readonly type: 'chosen'; readonly files: readonly { readonly name: string; readonly base64?: string }[] }
  | { readonly type: 'cancelled' }
  | { readonly type: 'too-many'; readonly count: number }
  | { readonly type: 'too-large' }
  | { readonly type: 'needs-click' };

/** What only the page can do, because the extension runs in a Worker. Each is a command of VS Code. */
export interface PageCommands {
  /** Takes the link out of the address, so that a reload does not follow it again. Without a lesson, shows the editor. */
  begin(): Visit;
  /** Shows the editor, because the link's lesson is open, or can't be opened. */
  endOpening(): void;
  end(notice: FinalNotice, detail: string): void;
  /** Resolves with false if the browser may delete the site's data by itself. */
  persist(): Promise<boolean>;
  /** The next visit begins in this language. */
  rememberLanguage(language: Language): void;
  /** Downloads the rest of the site for offline use. Rejects without a connection. */
  fillCache(): Promise<CacheState>;
  /** Gives the cache's room to the user's work. Resolves with false if there was no cache. */
  dropCache(): Promise<boolean>;
  /** True if the host has another build by now. Rejects without a connection. */
  isOutdated(): Promise<boolean>;
  download(name: string, base64: string): void;
  upload(endings: readonly string[], limits: UploadLimits): Promise<Upload>;
}

/** The id of a page's command in VS Code. */
export const pageCommandId = (name: string): string => `_drydock.page.${name}`;
