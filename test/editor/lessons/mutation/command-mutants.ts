// The mistakes that a learner can make in a typed command. No mutant has another host or address than its original.
import { readTypedLine } from '../../../../src/formats/index.ts';

/** Commands that only print, such as `helm list`. No later step can depend on them. */
const readOnlyCommands: readonly RegExp[] = [
  /^kubectl (get|describe|logs|top|explain|auth|diff|kustomize|api-resources|cluster-info|rollout (status|history))\b/,
  /^kubectl exec .* -- (.*\bcurl|id|ip|ls|hostname|nslookup|ping|netstat|bridge|printenv)\b/,
  /^drydock ssh \S+ "?(ip|iptables-save|ipvsadm|nft list|ps|crictl ps) /,
  /^(helm (list|history|get|show|template)|docker (ps|logs|images|image ls|search)|etcdctl get|git log)\b/,
  /^(cat|ls|grep|free|netstat|crictl) /,
  /^curl (?!.*(-X|--data))/,
];
/** Without its login, a line for a node or a container would run elsewhere. `exit` and `y` are such lines. */
const loginOrReply = /^(drydock ssh \S+|\S+)$| -it /;
/** Only these get other words. All others, such as curl and ssh, may read any word as a host, and are only skipped. */
const labOnlyCommand =
  /^(kubectl (?!proxy|port-forward)|helm (install|upgrade|rollback|uninstall) |docker (run|build|rm|network) |etcdctl (put|lease) )/;
/** Their value is the next word. */
const valueFlags = new Set(
  '-c -e -f -k -l -n -o -p -t -v -w --build-arg --entrypoint --name --network --set'.split(' '),
);
/** Their value is a host or a path. */
const fixedFlags = new Set('-f -k -v --cert --external-name --from-file --key --patch-file --server'.split(' '));
/** Valid values that a learner may take for the right one. */
const confusions: ReadonlyMap<string, string> = new Map(
  Object.entries({
    ClusterIP: 'NodePort',
    LoadBalancer: 'NodePort',
    NodePort: 'LoadBalancer',
    NoExecute: 'NoSchedule',
    NoSchedule: 'NoExecute',
    get: 'delete',
    list: 'watch',
    pods: 'services',
    restricted: 'baseline',
    view: 'edit',
  }),
);

/** The lines that may be typed in place of a command with its {{names}}. The last is empty: the command is skipped. */
export function mutateCommand(line: string): readonly string[] {
  if (loginOrReply.test(line) || readOnlyCommands.some((pattern) => pattern.test(line))) return [];
  if (!labOnlyCommand.test(line)) return [''];

  const words = readTypedLine(line)[0]?.words ?? [];
  const mutants: string[] = [];
  let end = words.slice(0, 2).join(' ').length;
  for (let at = 2; at < words.length && words[at] !== '--'; at++) {
    const word = words[at] ?? '';
    const flag = word.startsWith('-') ? word.split('=')[0] : undefined;
    if (flag === undefined && line.startsWith('docker run ')) break; // the image, and then the container's own words
    const argument = valueFlags.has(word) ? `${word} ${words[++at]}` : word;
    const start = line.indexOf(` ${argument}`, end);
    if (start < 0) continue; // it has quotes
    end = start + argument.length + 1;

    const others = [
      ...(flag === undefined ? [] : ['']),
      ...(flag === argument || fixedFlags.has(flag ?? '') ? [] : otherValuesOf(argument).map((one) => ` ${one}`)),
    ];
    mutants.push(...others.map((other) => line.slice(0, start) + other + line.slice(end)));
  }
  return [...mutants, ''];
}

/** Changes the end of an argument: `--replicas=3` becomes `--replicas=4`. The learner's own values stay. */
function otherValuesOf(argument: string): readonly string[] {
  if (argument.startsWith('--image=')) return ['--image=httpd'];
  const [, head = '', number, unit] = /^(.*?)(\d+)([m%]?)$/.exec(argument) ?? [];
  if (number !== undefined) return [`${head}${unit ? Number(number) * 10 : Number(number) + 1}${unit}`];
  const changed = argument.replace(/[a-z]+$/i, (last) => confusions.get(last) ?? `${last}x`);
  const withOtherKey = argument.replace(/^(--from-literal=\w+)=/, '$1x=');
  return [changed, withOtherKey].filter((other) => other !== argument);
}
