import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import type { Page, ViewportSize } from 'playwright-core';
import { closeWelcome } from '../../../scripts/browser.ts';
import { inKorean } from './korean.ts';
import { type Profile, startVsCode, type VsCode, type Walk } from './walk.ts';

export const laptop: ViewportSize = { width: 1366, height: 768 };
/** What a browser leaves of a laptop's screen. */
export const smallLaptop: ViewportSize = { width: 1366, height: 650 };

/** The content of files, by their paths below a folder. */
export type Files = Readonly<Record<string, string | Uint8Array>>;

/** The one window of a walk, which the walk's parts share. */
export interface UserWindow extends Walk {
  readonly code: VsCode;
  readonly page: Page;
  /** The folder of the user's lab. */
  readonly lab: string;
  /** The open folder. */
  readonly workspace: string;
  /** What the window shows for an English message without values. */
  translate(message: string): string;
  /** Reads a file of the open folder. */
  read(name: string): string;
}

interface WindowOptions extends Profile {
  /** The open folder, below the walk's scratch folder. Default: `work`. */
  readonly folder?: string;
  readonly files?: Files;
  /** Default: English. */
  readonly language?: 'ko';
  readonly size?: ViewportSize;
  /** Runs before the window opens. */
  prepare?(code: VsCode): void;
  /** The welcome page stays, and the window may still be starting. */
  readonly keepsWelcome?: true;
}

/** Starts VS Code, opens a folder with these files, and closes the welcome page. */
export async function openWindow(walk: Walk, options: WindowOptions = {}): Promise<UserWindow> {
  const { folder = 'work', files = {}, language, size } = options;
  const workspace = path.join(walk.scratch, folder);
  writeFiles(workspace, files);
  const settings = { 'drydock.language': language, ...options.settings };
  const code = await startVsCode(walk, 'profile', { ...options, settings });
  options.prepare?.(code);

  const page = await code.open(workspace);
  if (size !== undefined) await page.setViewportSize(size);
  if (!options.keepsWelcome) await closeWelcome(page);
  return {
    ...walk,
    code,
    page,
    lab: code.lab,
    workspace,
    translate: (message) => (language === 'ko' ? inKorean(message) : message),
    read: (name) => readFileSync(path.join(workspace, name), 'utf8'),
  };
}

/** Writes files, and creates their folders. */
export function writeFiles(folder: string, files: Files): void {
  for (const [name, content] of Object.entries(files)) {
    mkdirSync(path.dirname(path.join(folder, name)), { recursive: true });
    writeFileSync(path.join(folder, name), content);
  }
}
