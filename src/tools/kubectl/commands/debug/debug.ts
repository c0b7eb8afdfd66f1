import type { KubernetesObject, Pod } from '../../../../kubernetes/api/index.ts';
import { messageOf } from '../../../../base/index.ts';
import { command } from '../../command-line/command.ts';
import { fail } from '../../errors.ts';
import type { Kubectl } from '../../kubectl.ts';
import { decodeGo, readYaml } from '../../../../formats/index.ts';
import { readUserText } from '../../../shared/index.ts';
import { withType } from '../../resources/arguments.ts';
import { selectTargets } from '../../resources/select.ts';
import { followObject, longestWaitMs } from '../../server/follow.ts';
import { mappingOfKind } from '../../server/mapping.ts';
import { attachToPod } from '../attach.ts';
import { printLog } from '../run/follow-pod.ts';
import { type DebugCall, pairsOf } from './debug-flags.ts';
import { checkProfile } from './profiles.ts';
import { startFlags } from './start-container.ts';

export const debug = command({
  name: 'debug',
  summary: 'Examine a pod or a node with your own tools',
  usage: '(POD | TYPE[[.VERSION].GROUP]/NAME) [ -- COMMAND [args...] ]',
  completes: 'pod',
  examples: [
    ['A shell in a new container of the pod web', 'kubectl debug web -it --image=busybox'],
    [
      'Start a crashing pod’s copy with a shell instead of its program',
      'kubectl debug web -it --copy-to=web-debug --container=app -- sh',
    ],
    ['A shell on a node, whose files are in /host', 'kubectl debug node/node-1 -it --image=busybox'],
  ],
  flags: startFlags,
  async run(call, { profile, custom: customFile, filename, attach, stdin, 'copy-to': copyTo, inPod, inCopy, onNode }) {
    const { kubectl, args, beforeDashes } = call;
    const hasLine = beforeDashes !== undefined && args.length > beforeDashes;
    const names = hasLine ? args.slice(0, beforeDashes) : args;
    const line = hasLine ? args.slice(beforeDashes) : [];
    checkProfile(profile);
    const custom = customFile === '' ? undefined : await readCustom(kubectl, customFile);
    await check(call, names, line);
    const targets = await selectTargets(kubectl, {
      isTyped: true,
      args: withType('pods', names),
      filenames: filename,
      latest: true,
    });
    const attaches = call.given('attach') ? attach : stdin;
    await targets.visit(async ({ mapping, name, object }) => {
      const { group, version, kind } = mapping;
      if (group !== '' || (kind !== 'Pod' && kind !== 'Node'))
        throw new Error(`${JSON.stringify(`${group}/${version}, Kind=${kind}`)} not supported by debug`);
      const session = { call, line, custom };
      const onPod = copyTo === '' ? inPod : inCopy;
      const started = await (kind === 'Node' ? onNode(session, name) : onPod(session, object as Pod));
      if (attaches && started.container !== '') await follow(call, started.pod, started.container);
    });
  },
});

/** Kubernetes: DebugOptions.Validate. */
async function check({ kubectl, flags, given }: DebugCall, names: readonly string[], line: readonly string[]) {
  const { image, container } = flags;
  const images = pairsOf(flags['set-image'], 'set-image');
  if (flags.attach && given('attach') && image === '' && container === '')
    fail('you must specify --container or create a new container using --image in order to attach.');
  if (flags['copy-to'] !== '') {
    if (image === '' && images.length === 0 && line.length === 0)
      fail('you must specify --image, --set-image or command arguments.');
    if (line.length > 0 && container === '' && image === '')
      fail('you must specify an existing container or a new image when specifying args.');
  } else {
    for (const [flag, isOn] of [
      ['replace', flags.replace],
      ['same-node', flags['same-node']],
      ['set-image', images.length > 0],
    ] as const)
      if (isOn) fail(`--${flag} may only be used with --copy-to.`);
    if (image === '') fail('you must specify --image when not using --copy-to.');
  }
  const isImage = (name: string) => /^[a-z0-9][\w.\-/:@]*$/i.test(name) && !/[A-Z]/.test(name.replace(/[:@].*$/, ''));
  if (image !== '' && !isImage(image)) fail(`invalid image name ${JSON.stringify(image)}: invalid reference format`);
  if (names.length === 0 && flags.filename.length === 0) fail('NAME or filename is required for debug');
  if (!['', 'Always', 'IfNotPresent', 'Never'].includes(flags['image-pull-policy']))
    fail(`invalid image pull policy: ${flags['image-pull-policy']}`);
  for (const [name, other] of images)
    if (!isImage(other))
      fail(
        `invalid image name ${JSON.stringify(other)} for container ${JSON.stringify(name)}: invalid reference format`,
      );
  if (flags.target !== '') {
    if (flags['copy-to'] !== '') fail('--target is incompatible with --copy-to. Use --share-processes instead.');
    if (!flags.quiet)
      await kubectl.print(
        `Targeting container ${JSON.stringify(flags.target)}. If you don't see processes from this container it may be because the container runtime doesn't support this feature.`,
      );
  }
  if (flags.tty && !flags.stdin) fail('-i/--stdin is required for containers with -t/--tty=true');
  if (flags.profile === 'legacy')
    await kubectl.tell(
      '--profile=legacy is deprecated and will be removed in the future. It is recommended to specify a profile, for example "--profile=general".',
    );
}

async function readCustom({ machine }: Kubectl, file: string): Promise<object> {
  const text = await readUserText(machine, file).catch((error: unknown) =>
    fail(`must pass a container spec json file for custom profile: ${messageOf(error)}`),
  );
  let fields: object;
  try {
    fields = decodeGo(readYaml(text), { name: 'v1.Container', fields: {} }, { unknownFields: 'keep' }) as object;
  } catch (error) {
    fail(`${file} does not contain a valid container spec: ${messageOf(error)}`);
  }
  if (['name', 'command', 'image', 'lifecycle', 'volumeDevices'].some((field) => field in fields))
    fail('name, command, image, lifecycle and volume devices are not modifiable via custom profile');
  return fields;
}

/** Attaches as soon as the container runs. If it has ended already, prints its log. Kubernetes: handleAttachPod. */
async function follow({ kubectl, flags }: DebugCall, { metadata }: Pod, container: string): Promise<void> {
  const { name = '', namespace = '' } = metadata;
  const stateOf = (pod: Pod) =>
    [pod.status?.containerStatuses, pod.status?.ephemeralContainerStatuses]
      .flatMap((statuses) => statuses ?? [])
      .find((status) => status.name === container)?.state;
  let told = '';
  const isStarted = (object: KubernetesObject | undefined) => {
    const state = object === undefined ? undefined : stateOf(object as Pod);
    const message = state?.waiting?.message ?? '';
    if (message !== '' && message !== told && !flags.quiet) void kubectl.warn(`container ${container}: ${message}`);
    told = message;
    return state?.running !== undefined || state?.terminated !== undefined;
  };
  const endMs = kubectl.machine.clock.nowMs() + longestWaitMs;
  const place = { mapping: mappingOfKind('v1', 'Pod', true), namespace, name };
  const pod = (await followObject(kubectl, place, endMs, isStarted)) as Pod;
  if (stateOf(pod)?.terminated !== undefined) return printLog(kubectl, pod, container);
  const { stdin, tty, quiet } = flags;
  await attachToPod(kubectl, pod, { container, stdin, tty, quiet }).catch(async (error: unknown) => {
    await kubectl.tell(`warning: couldn't attach to pod/${name}, falling back to streaming logs: ${messageOf(error)}`);
    await printLog(kubectl, pod, container);
  });
}
