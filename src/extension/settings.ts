import * as vscode from 'vscode';
import { controlPlaneCounts } from '../api/index.ts';

/** The user's settings, or their default values. */
export interface Settings {
  /** How many nodes the lab has. */
  readonly nodes: number;
  /** 1, 3 or 5. */
  readonly controlPlanes: number;
  /** The folder for the lab's data. Empty: the extension's own storage. */
  readonly dataDir: string;
  readonly unknownImages: 'error' | 'placeholder';
  /** Whether the scheduler prefers the fullest node. */
  readonly binPacking: boolean;
  /** Whether the lab may fetch packages and versions of Node.js. */
  readonly downloads: boolean;
  readonly language: 'auto' | 'en' | 'ko';
  /** The kubectl for terminals: `path` is the user's own, `builtin` ours, and `auto` the user's if it exists. */
  readonly kubectl: 'auto' | 'builtin' | 'path';
  /** The docker for terminals: `installed` is the user's own. Both use the lab's engine. */
  readonly docker: 'builtin' | 'installed';
  /** `known`: lessons have a button only for commands that the learner knows. `all`: for all commands. */
  readonly lessonButtons: 'known' | 'all';
}

/** The graph draws every node, and is made for so many. `drydock up` takes 5,000. */
const nodesMax = 100;

/**
 * Reads the current settings. Values of a wrong type, e.g. from a file that was edited by hand, count as the default.
 */
export function readSettings(): Settings {
  const config = vscode.workspace.getConfiguration('drydock');
  const nodes: unknown = config.get('nodes');
  const dataDir: unknown = config.get('dataDir');
  const unknownImages: unknown = config.get('unknownImages');
  const language: unknown = config.get('language');
  const kubectl: unknown = config.get('kubectl');
  const lessonButtons: unknown = config.get('lessonButtons');
  return {
    nodes: typeof nodes === 'number' && Number.isInteger(nodes) ? Math.min(nodesMax, Math.max(1, nodes)) : 3,
    controlPlanes: controlPlaneCounts.find((count) => count === config.get('controlPlanes')) ?? 1,
    dataDir: typeof dataDir === 'string' ? dataDir : '',
    unknownImages: unknownImages === 'placeholder' ? 'placeholder' : 'error',
    binPacking: config.get('binPacking') === true,
    downloads: config.get('downloads') !== false,
    language: language === 'en' || language === 'ko' ? language : 'auto',
    kubectl: kubectl === 'builtin' || kubectl === 'path' ? kubectl : 'auto',
    docker: config.get('docker') === 'installed' ? 'installed' : 'builtin',
    lessonButtons: lessonButtons === 'all' ? 'all' : 'known',
  };
}
