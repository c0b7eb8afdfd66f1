import { withoutControls } from '../../base/index.ts';
import { showInvisible } from '../../formats/index.ts';

/** A name from a kubeconfig or a command line, on one line and without control characters. */
export const shownName = (name: string): string => showInvisible(withoutControls(name).replace(/\s/g, ' '));
