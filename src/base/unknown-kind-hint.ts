import { argoCdNamespace, gatewayApiLabel } from './handover.ts';
import { message, type Message, say, type Translate } from './message.ts';
import { addOnOfApiVersion } from './known-add-ons.ts';

/** A further line for the error about an unknown kind, if the lab can install it or knows its add-on. Otherwise empty. */
export function unknownKindHint(apiVersion: string, kind: string, t: Translate): string {
  const advice = unknownKindAdvice(apiVersion, kind);
  return advice === undefined ? '' : `\n${say(advice, t)}`;
}

/** What that line says. */
export function unknownKindAdvice(apiVersion: string, kind: string): Message | undefined {
  const addOn = addOnOfApiVersion(apiVersion);
  if (addOn !== undefined)
    return message("This kind comes with {0}, which a Drydock lab can't run. {1}", addOn.name, message(addOn.advice));
  if (apiVersion === 'argoproj.io/v1alpha1' && (kind === 'AppProject' || kind === 'ApplicationSet'))
    return message(
      'To get this kind, install Argo CD with its install.yaml or its Helm chart. A Drydock lab then stores such objects, but they have no effect.',
    );
  if (apiVersion === 'argoproj.io/v1alpha1')
    return message(
      'A Drydock lab has its own small Argo CD, with the kind Application. AppProject needs the official install.yaml. Install the small one with: kubectl create namespace {0}',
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
  return isGateway ? unknownKindHint('gateway.networking.k8s.io/v1', 'Gateway', t) : '';
}
