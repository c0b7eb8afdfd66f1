import { closestName } from '../../../base/index.ts';
import type { Pod } from '../../api/index.ts';
import { type Message, message } from '../message.ts';
import { quote, wrongField } from '../proofs.ts';
import type { Reason } from '../reason.ts';
import type { HealthView } from '../viewed-objects.ts';

type Explanation = Pick<Reason, 'id' | 'sentence' | 'more' | 'short' | 'proof'>;

/** `web`, `web.shop`, `web.shop.svc` or `web.shop.svc.cluster.local`. */
const serviceName = /^([^.]+)(?:\.([^.]+)(\.svc(?:\.cluster\.local\.?)?)?)?$/;

/** Why a pod has found no address for a name. Undefined if it would find one now, or a Service's own reason says why not. */
export function explainName(pod: Pod, name: string, view: HealthView): Explanation | undefined {
  const { namespace: own = '' } = pod.metadata;
  const about = {
    sentence: message('This pod calls “{0}”, but DNS cannot resolve that name.', name),
    short: message('unknown name'),
  };
  const unknown = (more?: Message) => ({ ...about, id: 'name-unknown', ...(more && { more }) });
  const [, service, namespace = own, suffix] = serviceName.exec(name.toLowerCase()) ?? [];
  if (view.list('Service') === undefined || view.list('Namespace') === undefined) return undefined;
  const misread = explainForm(name, own, view);
  if (misread !== undefined) return { ...unknown(), ...misread };
  // example.com has the form of a Service's name, too.
  if (service === undefined || (suffix === undefined && view.get('Namespace', undefined, namespace) === undefined))
    return looksInternal(name.toLowerCase(), own, view)
      ? unknown()
      : unknown(message('It is not the name of a Service, and the lab does not reach the internet.'));

  const { dnsPolicy, dnsConfig } = pod.spec;
  if (view.get('Service', namespace, service) !== undefined) {
    if (dnsPolicy !== 'Default' || dnsConfig !== undefined) return undefined;
    return {
      ...about,
      id: 'name-dns-policy',
      more: message('The Service exists, but this pod asks its node’s DNS, which knows no Services.'),
      proof: wrongField('dnsPolicy', dnsPolicy),
    };
  }
  const missing = message('The namespace {0} has no Service called “{1}”.', namespace, service);
  const names = Array.from(view.list('Service', namespace) ?? [], ({ metadata }) => metadata.name);
  const similar = closestName(service, names);
  if (similar !== undefined) return { ...unknown(missing), proof: quote(message('A similar name'), similar) };
  const namespaces = view.servicesBy(service).map(({ metadata }) => metadata.namespace ?? '');
  if (namespaces.length === 0) return unknown(missing);
  const shown = namespaces.includes(own) ? [own] : namespaces.toSorted().slice(0, namespacesMax);
  return {
    ...about,
    id: 'name-elsewhere',
    more: message(
      'A Service called “{0}” is not in the namespace {1}, but in {2}.',
      service,
      namespace,
      shown.join(', '),
    ),
    proof: quote(
      message('From here, its name is'),
      shown.map((each) => (each === own ? service : `${service}.${each}`)).join(', '),
    ),
  };
}

const namespacesMax = 3;

/** A name that means something in the cluster, in a form that DNS does not know. */
function explainForm(name: string, own: string, view: HealthView): Pick<Reason, 'more' | 'proof'> | undefined {
  if (name.includes('$'))
    return {
      more: message(
        'A variable was not replaced. Kubernetes replaces only $(NAME), and in env only with a variable above it.',
      ),
    };
  const rightName = (text: string) => ({ proof: quote(message('From here, its name is'), text) });
  const [, service, namespace = own] = /^([^.]+)(?:\.([^.]+)(?:\.svc)?)?\.$/.exec(name) ?? [];
  if (service !== undefined && view.get('Service', namespace, service) !== undefined)
    return {
      more: message('The Service exists, but this lookup uses no search domains, as with the resolver of nginx.'),
      ...rightName(`${service}.${namespace}.svc.cluster.local`),
    };
  const { hostname, subdomain } = view.get('Pod', own, name)?.spec ?? {};
  if (!hostname || !subdomain || view.get('Service', own, name) !== undefined) return undefined;
  return {
    more: message('A pod has a DNS name only below its headless Service.'),
    ...rightName(`${hostname}.${subdomain}`),
  };
}

/** True for `db-0.db`, a pod behind a Service, and for `db.shpo`, a Service in a mistyped namespace. */
function looksInternal(name: string, own: string, view: HealthView): boolean {
  const [, second = '', third = own] = name.split('.');
  if (/\.(svc|local)\.?$/.test(name) || view.get('Service', third, second) !== undefined) return true;
  const namespaces = Array.from(view.list('Namespace') ?? [], ({ metadata }) => metadata.name);
  return closestName(second, namespaces) !== undefined;
}
