import { serverText, workflowText } from './server-text.ts';

/** A case in which the lab alone would act otherwise than its original. The class says what the lab does about it. */
export type Difference =
  /** The original surely fails, so the lab fails too. `text` is the original's error, and `cause` is for *Why?*. */
  | { readonly class: 'fails'; readonly text: string; readonly cause?: string }
  /** The lab would ignore a guard, or a setting that changes answers. So it refuses that by name. */
  | { readonly class: 'refused'; readonly text: string }
  /** It depends on the cluster, or only tunes. The lab goes on, and says so. */
  | { readonly class: 'note'; readonly text: string };

/** The reason of the events in which the lab tells of a difference. */
export const differenceReason = 'LabDifference';

const fails = (text: string, cause?: string): Difference => ({ class: 'fails', text, ...(cause && { cause }) });
const refused = (text: string): Difference => ({ class: 'refused', text });
const note = (text: string): Difference => ({ class: 'note', text });

/** Found in an object when it is written. */
export const objectDifferences = {
  ingressWebhook: (refusal: string) =>
    fails(`admission webhook "validate.nginx.ingress.kubernetes.io" denied the request: ${refusal}`),

  argoCdVariables: () =>
    refused(serverText("spec.source: the lab's Argo CD has no $ARGOCD_ variables. Write their values.")),
  applicationSet: () =>
    refused(serverText("The lab's Argo CD has no ApplicationSets. Write each Application yourself.")),
  appProject: () =>
    refused(
      serverText("The lab's Argo CD has no AppProjects. It has only the project default, which allows everything."),
    ),
  restartAllContainers: () =>
    refused(serverText("restartPolicyRules: the lab's nodes have no action RestartAllContainers.")),
  corefileWithoutProbe: (plugin: string, probe: string) =>
    refused(serverText('The Corefile lacks "{0}", which answers the {1} probe of CoreDNS. Add it.', plugin, probe)),
  corefileLoop: (line: number) =>
    refused(serverText('Corefile:{0}: CoreDNS forwards to itself, which is a loop. Name another server.', line)),
  corefileOption: (line: number, option: string) =>
    refused(serverText('Corefile:{0}: the lab\'s CoreDNS has no option "{1}".', line, option)),

  corefileTuning: (line: number, option: string) =>
    note(
      serverText(
        'Corefile:{0}: the lab ignores "{1}". On a real cluster this would take effect, or be refused if it is wrong.',
        line,
        option,
      ),
    ),
  ingressWithoutClass: () =>
    note(serverText('On a real cluster this would need an ingressClassName, unless that cluster has a default.')),
  sslPassthrough: () =>
    note(serverText("On a real cluster this would need ingress-nginx's flag --enable-ssl-passthrough.")),
  devices: () =>
    note(
      serverText(
        'The lab allocates no devices. On a real cluster this would keep pods Pending until a driver offers one.',
      ),
    ),
  mountOptions: () =>
    note(
      serverText('mountOptions: the lab ignores them. On a real cluster this would fail the mount if one is wrong.'),
    ),
  sharedAccessMode: (mode: string) =>
    note(
      serverText(
        "accessModes: the lab's disks support {0}. On a real cluster this would often stay Pending: it needs a class with shared storage, such as NFS.",
        mode,
      ),
    ),
  storageParameters: () =>
    note(
      serverText(
        "parameters: the lab's driver ignores them. On a real cluster this would go to the driver, which may refuse a wrong one.",
      ),
    ),
  volumeAttributes: () =>
    note(
      serverText(
        "parameters: the lab's driver ignores them. On a real cluster this would change the volumes of this class.",
      ),
    ),
  controlPlaneTaint: (key: string) =>
    note(
      serverText(
        "nodeSelector: the lab's control plane has no taint. On a real cluster this would need a toleration for {0}:NoSchedule.",
        key,
      ),
    ),
  runtimeHandler: (handler: string) =>
    note(
      serverText(
        'handler: the lab runs all pods alike. On a real cluster this would start no pod unless the node has the runtime {0}.',
        handler,
      ),
    ),
  loadBalancerIp: () =>
    note(
      serverText(
        'spec.loadBalancerIP: the lab ignores it until you install MetalLB. On a real cluster this would have to be an address that the load balancer owns.',
      ),
    ),
  cloudAnnotations: () =>
    note(
      serverText(
        "metadata.annotations: the lab ignores those of clouds, and MetalLB's until you install it. On a real cluster this would configure that provider's load balancer.",
      ),
    ),
  sctp: () =>
    note(serverText('spec.ports: the lab carries no SCTP. On a real cluster this would depend on the network plugin.')),
  podIpBlock: (cidr: string) =>
    note(
      serverText(
        'ipBlock {0}: these are addresses of pods. On a real cluster this would match no pod with some network plugins, such as Cilium. Use a podSelector.',
        cidr,
      ),
    ),
  builtInMetric: () =>
    note(
      serverText(
        'spec.metrics: only the lab has connections_per_second built in. On a real cluster this would need a metrics adapter that serves it.',
      ),
    ),
  applicationNamespace: (namespace: string) =>
    note(
      serverText(
        'metadata.namespace: the lab serves Applications everywhere. On a real cluster this would be ignored: by default, Argo CD reads only the namespace {0}.',
        namespace,
      ),
    ),
  proxySettings: (fields: string) =>
    note(
      serverText(
        "The lab's kube-proxy ignores {0}. On a real cluster this would take effect after a restart, if the name is right.",
        fields,
      ),
    ),
  // The course teaches this mode, so it works although the original fails.
  userspaceProxy: () =>
    note(
      serverText(
        'Kubernetes 1.26 removed the mode userspace. On a real cluster this would keep kube-proxy from starting.',
      ),
    ),
} satisfies Table;

/** Found by a node when it runs a pod. */
export const podDifferences = {
  securityProfile: (kind: string, profile: string | undefined) =>
    note(
      serverText(
        'The lab has no {0}. On a real cluster this would fail unless the node has the profile {1}.',
        kind,
        profile,
      ),
    ),
  hostPid: () =>
    note(
      serverText(
        'In the lab, hostPID only lists the processes of the node. On a real cluster this would also let the container signal them and read their files.',
      ),
    ),
  pullSecrets: () =>
    note(
      serverText(
        "The lab's registry does not check imagePullSecrets. On a real cluster this would fail for a private image if the Secret is missing or its login is wrong.",
      ),
    ),
  claimWithoutGroup: (user: string, path: string) =>
    note(
      serverText(
        'The user {0} mounts a claim at {1} without fsGroup. On a real cluster this would often end in "Permission denied": only root may write to a new disk of a cloud.',
        user,
        path,
      ),
    ),
  quickVolumeUpdate: (volume: string) =>
    note(
      serverText(
        'The files of the volume {0} changed at once. On a real cluster this would take up to a minute or two.',
        volume,
      ),
    ),
} satisfies Table;

/** Found by a program in a container. */
export const programDifferences = {
  withoutNetAdmin: (program: string, error: string) =>
    fails(error, serverText('{0} has failed, because it needs root and the capability NET_ADMIN.', program)),
  shortLookup: (answer: string, fullName: string) =>
    fails(answer, serverText('nslookup has failed, because since busybox 1.29 it needs the full name: {0}', fullName)),

  quickEnd: () =>
    note(
      serverText(
        'PID 1 has no handler for SIGTERM, and the lab ended it at once. On a real cluster this would take the whole grace period, and end with SIGKILL. Handle the signal, or start the program with tini.',
      ),
    ),
} satisfies Table;

/** Found by docker and Compose. */
export const dockerDifferences = {
  pushToOthersName: () => fails('denied: requested access to the resource is denied'),
  anonymousPush: (isAmazon: boolean) =>
    fails(isAmazon ? 'no basic auth credentials' : 'unauthorized: authentication required'),

  composeKeys: (service: string, keys: string) =>
    refused(
      serverText(
        "services.{0}: Drydock's built-in Compose does not have {1}. Remove that, or use a real Docker",
        service,
        keys,
      ),
    ),
  volumeOptions: (volume: string) =>
    refused(
      serverText(
        "volumes.{0}: Drydock's built-in Compose does not have driver_opts. For a folder of this computer, use a bind mount",
        volume,
      ),
    ),

  composeTuning: (place: string, keys: string) =>
    note(
      serverText("{0}: Drydock's built-in Compose ignores {1}. With real Docker this would take effect", place, keys),
    ),
  internalNetwork: () =>
    note(serverText('hint: Packages can still be installed in this network. With real Docker this would fail.')),
  anyPassword: () =>
    note(serverText('hint: The lab takes any password. With real Docker this would fail with a wrong one.')),
} satisfies Table;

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

/** A part of the table. Each is an export of its own, so that a program carries only the rows that it can meet. */
type Table = Readonly<Record<string, (...values: never[]) => Difference>>;
