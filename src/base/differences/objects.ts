import { serverText } from '../server-text.ts';
import { fails, note, refused, type Table } from './difference.ts';

/** Found in an object when it is written. */
export const objectDifferences = {
  ingressWebhook: (refusal: string) =>
    fails(`admission webhook "validate.nginx.ingress.kubernetes.io" denied the request: ${refusal}`),

  ingressAnnotation: (key: string) =>
    refused(
      serverText("The lab's ingress lacks the annotation {0}, which is a guard or changes answers. Remove it.", key),
    ),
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
  ignoredAnnotation: (key: string) =>
    note(
      serverText('The annotation {0} has no effect in the lab', key) +
        serverText('. On a real cluster this would take effect, if its name is right'),
    ),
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
  // The original can't read such a value, but a stored lab must open.
  unencryptedValue: (key: string) =>
    note(
      serverText(
        'warning: {0} is not encrypted yet. On a real cluster this would be unreadable: add "identity: {}" as the last provider.',
        key,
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
