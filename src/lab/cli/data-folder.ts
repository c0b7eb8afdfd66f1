import { homedir } from 'node:os';
import path from 'node:path';

/** The default folder for the cluster's state and kubeconfig. */
export function defaultDataFolder(): string {
  return path.join(homedir(), '.drydock', 'lab');
}
