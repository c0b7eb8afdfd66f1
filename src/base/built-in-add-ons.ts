import { message, type Message, say, type Translate } from './message.ts';
import { addOnOfApiVersion } from './known-add-ons.ts';

/** Marks a built-in object that gives way when an add-on brings its own object of that name. */
export const ownDefinitionLabel = 'lab.drydock.dev/built-in';

/** With this label set to `on`, the namespace kube-system asks the lab to install the Gateway API. */
export const gatewayApiLabel = 'lab.drydock.dev/gateway-api';

/** A namespace of this name asks the lab to install Argo CD's kind Application. */
export const argoCdNamespace = 'argocd';

/** So does a namespace with this label set to `on`. A lesson uses it, and leaves the namespace argocd to its user. */
export const argoCdLabel = 'lab.drydock.dev/argo-cd';

/** With this setting in its own git config, Applications may read a repository. */
export const sharedRepositorySetting = 'drydock.shared';

/** A further line for the error about an unknown kind, if the lab can install it or knows its add-on. Otherwise empty. */
export function unknownKindHint(apiVersion: string, t: Translate): string {
  const advice = unknownKindAdvice(apiVersion);
  return advice === undefined ? '' : `\n${say(advice, t)}`;
}

/** What that line says. */
export function unknownKindAdvice(apiVersion: string): Message | undefined {
  const addOn = addOnOfApiVersion(apiVersion);
  if (addOn !== undefined)
    return message("This kind comes with {0}, which a Drydock lab can't run. {1}", addOn.name, message(addOn.advice));
  if (apiVersion === 'argoproj.io/v1alpha1')
    return message(
      'A Drydock lab has its own small Argo CD, with the kind Application only. Install it with: kubectl create namespace {0}',
      argoCdNamespace,
    );
  return apiVersion.startsWith('gateway.networking.k8s.io/')
    ? message(
        'A Drydock lab installs the Gateway API with: kubectl label namespace kube-system {0}=on',
        gatewayApiLabel,
      )
    : undefined;
}

/** The same line for a resource type on a command line, such as `gatewayclass`. */
export function unknownResourceHint(type: string, t: Translate): string {
  const isGateway =
    /^(?:gatewayclass(?:es)?|(?:gateway|httproute|referencegrant)s?|gc|gtw|refgrant)(?:$|\.(?:v\w+\.)?gateway\b)/i.test(
      type,
    );
  return isGateway ? unknownKindHint('gateway.networking.k8s.io/v1', t) : '';
}

/** minikube's ingress addon. Its controller runs while the namespace kube-system has `label` with the value `on`. */
export const ingressAddon = {
  label: 'lab.drydock.dev/ingress-addon',
  namespace: 'ingress-nginx',
  name: 'ingress-nginx-controller',
} as const;

/** The annotation of the lab's definitions of the Gateway API. Earlier releases stored them without `ownDefinitionLabel`. */
export const ownGatewayApproval = {
  key: 'api-approved.kubernetes.io',
  value: "unapproved, the lab's own short version",
} as const;

/** True for the container of Argo CD's controller, for which the built-in one steps aside. */
export function isArgoCdController(container: {
  readonly command?: readonly string[];
  readonly args?: readonly string[];
}): boolean {
  const { command = [], args = [] } = container;
  return [...command, ...args].some((word) =>
    /^(?:\/usr\/local\/bin\/)?argocd-application-controller(?: |$)/.test(word),
  );
}
