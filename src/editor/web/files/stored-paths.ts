import { homedir } from 'node:os';
import path from 'node:path';

/** The file that has the extension's global state. */
export const stateFile: string = path.join(homedir(), '.drydock', 'state.json');

/** The extension's global storage, with the labs and the lessons' files. */
export const storageFolder: string = path.join(homedir(), '.drydock', 'storage');
