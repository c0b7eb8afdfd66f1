import { homedir } from 'node:os';
import path from 'node:path';

/** The default folder for the cluster's state and kubeconfig. */
export function defaultDataFolder(name: 'lab' | 'machines' = 'lab'): string {
  return path.join(homedir(), '.drydock', name);
}
