import { workflowText } from '../server-text.ts';
import { note, type Table } from './difference.ts';

/** Found in the file of a workflow. */
export const workflowDifferences = {
  ownRunner: (label: string) =>
    note(
      workflowText(
        'On GitHub this would wait for a runner of your own with the label {0}. Use: runs-on: ubuntu-latest',
        label,
      ),
    ),
  tokenScope: (scope: string) =>
    note(
      workflowText('On GitHub this would be denied, unless the token may write. Add to permissions: {0}: write', scope),
    ),
  shallowCheckout: () =>
    note(
      workflowText('On GitHub this would see only the last commit. Give actions/checkout the input: fetch-depth: 0'),
    ),
  filteredBranch: (branch: string) =>
    note(workflowText('On GitHub this would not start: the filters of on.push leave out the branch {0}.', branch)),
} satisfies Table;
