import { type CertificateSigningRequest, formatTime, hasReason } from '../../../kubernetes/api/index.ts';
import { byName, type Command, command } from '../command-line/command.ts';
import { boolean } from '../../shared/index.ts';
import { fileFlags, hasFiles } from '../command-line/object-flags.ts';
import { printFlags } from '../command-line/print-flags.ts';
import { fail } from '../errors.ts';
import type { Kubectl } from '../kubectl.ts';
import { withType } from '../resources/arguments.ts';
import { groupKind } from '../server/mapping.ts';

const decide = (name: 'approve' | 'deny', done: 'Approved' | 'Denied', summary: string): Command =>
  command({
    name,
    summary,
    usage: '(-f FILENAME | NAME)',
    completes: { types: ['certificatesigningrequests'] },
    examples: [
      [
        `${name === 'approve' ? 'Let' : 'Don’t let'} ann log in with what she asks for`,
        `kubectl certificate ${name} ann`,
      ],
    ],
    flags: { ...fileFlags, ...printFlags, force: boolean('Also decide about requests that were decided before') },
    async run(call, { force, resultPrinter, selectByFlags }) {
      const { kubectl, args } = call;
      const print = await resultPrinter(kubectl);
      if (args.length === 0 && !hasFiles(call.flags))
        fail('one or more CSRs must be specified as <name> or -f <filename>');
      const names = withType('certificatesigningrequests', args);
      const targets = await selectByFlags(call, { args: names, latest: true });
      const count = await targets.visit(async ({ mapping, name: request, object }) => {
        if (mapping.kind !== 'CertificateSigningRequest')
          fail(`can only handle CertificateSigningRequest.certificates.k8s.io objects, got ${groupKind(mapping)}`);
        await setCondition(kubectl, request, done, force);
        await print(object, done.toLowerCase());
      });
      if (count === 0) await kubectl.print('No resources found');
    },
  });

export const certificate = command({
  name: 'certificate',
  summary: 'Approve or deny certificate requests',
  usage: 'SUBCOMMAND',
  commands: byName([
    decide('approve', 'Approved', 'Approve a request for a certificate'),
    decide('deny', 'Denied', 'Deny a request for a certificate'),
  ]),
});

/** Kubernetes: certificates.addConditionIfNeeded. */
async function setCondition(
  { api, machine }: Kubectl,
  name: string,
  type: 'Approved' | 'Denied',
  force: boolean,
): Promise<void> {
  const path = `/apis/certificates.k8s.io/v1/certificatesigningrequests/${encodeURIComponent(name)}`;
  const verb = type === 'Approved' ? 'approve' : 'deny';
  for (let tries = 0; ; tries++) {
    const request = await api.get<CertificateSigningRequest>(path);
    const conditions = request.status?.conditions ?? [];
    const other = conditions.find((condition) => condition.type === (type === 'Approved' ? 'Denied' : 'Approved'));
    if (other !== undefined) fail(`certificate signing request ${JSON.stringify(name)} is already ${other.type}`);
    const isThere = conditions.some((condition) => condition.type === type);
    if (isThere && !force) return;
    const condition = {
      type,
      status: 'True',
      reason: `Kubectl${type === 'Approved' ? 'Approve' : 'Deny'}`,
      message: `This CSR was ${type.toLowerCase()} by kubectl certificate ${verb}.`,
      lastUpdateTime: formatTime(machine.clock.nowMs()),
    };
    const body = {
      ...request,
      status: { ...request.status, conditions: isThere ? conditions : [...conditions, condition] },
    };
    try {
      return void (await api.request('PUT', `${path}/approval`, { body }));
    } catch (error) {
      if (!hasReason(error, 'Conflict') || tries >= 10) throw error;
    }
  }
}
