import { hasReason, type KubernetesObject } from '../../../../kubernetes/api/index.ts';
import { command } from '../../command-line/command.ts';
import { printFlags } from '../../command-line/print-flags.ts';
import { goValue } from '../../describe/go-values.ts';
import { alignRows } from '../../../../formats/index.ts';

interface UserInfo {
  readonly username?: string;
  readonly uid?: string;
  readonly groups?: readonly string[];
  readonly extra?: Readonly<Record<string, readonly string[]>>;
}

export const whoami = command({
  name: 'whoami',
  summary: 'Show the user name and groups that the server knows you by',
  usage: '',
  examples: [['Who am I, and in which groups?', 'kubectl auth whoami']],
  flags: printFlags,
  async run({ kubectl }, { output, resultPrinter }) {
    const print = output === '' ? undefined : await resultPrinter(kubectl, { keepsOrder: true });
    const review = await kubectl.api
      .request<KubernetesObject & { readonly status: { readonly userInfo: UserInfo } }>(
        'POST',
        '/apis/authentication.k8s.io/v1/selfsubjectreviews',
        { body: { kind: 'SelfSubjectReview', apiVersion: 'authentication.k8s.io/v1' } },
      )
      .catch((error: unknown) => {
        if (!hasReason(error, 'Forbidden', 'NotFound')) throw error;
        const problem = 'the selfsubjectreviews API is not enabled in the cluster';
        throw new Error(hasReason(error, 'NotFound') ? problem : `${problem} or you do not have permission to call it`);
      });
    const { username, uid, groups: memberOf = [], extra = {} } = review.status.userInfo;
    if (print !== undefined) {
      const { kind, apiVersion, metadata } = review;
      // In the order of upstream's types.
      const userInfo = { username, uid, groups: memberOf, ...(Object.keys(extra).length === 0 ? {} : { extra }) };
      return print({ kind, apiVersion, metadata, status: { userInfo } }, '');
    }
    const rows = [['ATTRIBUTE', 'VALUE']];
    if (username) rows.push(['Username', username]);
    if (uid) rows.push(['UID', uid]);
    if (memberOf.length > 0) rows.push(['Groups', goValue(memberOf)]);
    for (const key of Object.keys(extra).sort()) rows.push([`Extra: ${key}`, goValue(extra[key])]);
    await kubectl.write(alignRows(rows));
  },
});
