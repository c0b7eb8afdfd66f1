// Courses begin by installing add-ons. Their images can't run in the lab, and their Services and webhooks do harm.

/** A well-known add-on of Kubernetes. */
export interface AddOn {
  readonly name: string;
  /** Matches an image without its tag. It names the publisher, because a learner's own app may have the same name. */
  readonly images: RegExp;
  /** The API groups of the kinds that it brings. */
  readonly groups?: readonly string[];
  /** What the lab has in its place. Unset if it needs a real cluster. */
  readonly builtIn?: string;
  /** How the reader of a book goes on without it. One sentence a line. */
  readonly advice: string;
}

const ingressAdvice = `Go on with your Ingress. The lab serves "ingressClassName: nginx", and Ingresses without a class.
Its address is 127.0.0.1. 'kubectl describe ingress' names the port if that is not 80.`;

const knownAddOns: readonly AddOn[] = [
  {
    name: 'an ingress controller',
    images:
      /(?:^|\/)(?:nginx\/nginx-ingress|haproxytech\/kubernetes-ingress|jcmoraisjr\/haproxy-ingress|kong\/kubernetes-ingress-controller|(?:projectcontour|bitnami\w*)\/contour)$|^(?:docker\.io\/(?:library\/)?)?traefik$/,
    builtIn: 'ingress-nginx',
    advice: ingressAdvice,
  },
  {
    name: 'a network plugin',
    images: /(?:^|\/)(?:cilium\/cilium|weaveworks\/weave-kube)$/,
    builtIn: 'CNI',
    advice: 'Pods reach each other already, and NetworkPolicies work.',
  },
  {
    name: 'Loki',
    images: /(?:^|\/)(?:grafana\/|bitnami\w*\/grafana-)loki$/,
    advice: "In the lab, read logs with 'kubectl logs'.",
  },
  {
    name: 'cert-manager',
    images: /(?:^|\/)jetstack\/cert-manager-controller$/,
    groups: ['cert-manager.io'],
    advice: "In the lab, make a certificate with openssl, and store it with 'kubectl create secret tls'.",
  },
  {
    name: 'Istio',
    images: /(?:^|\/)istio(?:-release)?\/pilot$/,
    groups: ['networking.istio.io', 'security.istio.io'],
    advice: 'In the lab, an HTTPRoute of the Gateway API can split requests by weight.',
  },
];

const withoutTag = (image: string): string => image.replace(/@.*/s, '').replace(/:[^/:]*$/, '');

/** The add-on that an image belongs to. */
export function addOnOfImage(image: string): AddOn | undefined {
  const repository = withoutTag(image.slice(0, 1024));
  return knownAddOns.find(({ images }) => images.test(repository));
}

/** The add-on that brings the kinds of an apiVersion. */
export function addOnOfApiVersion(apiVersion: string): AddOn | undefined {
  return knownAddOns.find(({ groups }) => groups?.some((group) => apiVersion.startsWith(`${group}/`)));
}

/** What a learner reads in place of installing an add-on. It has several lines. */
export function addOnAdvice({ builtIn, advice }: AddOn): string {
  const first =
    builtIn === undefined
      ? 'It needs a real cluster, such as one of minikube or kind.'
      : `The lab has its own ${builtIn} built in, so skip this step.`;
  return `${first}\n${advice}`;
}

/** Where objects have the spec of a pod: a Pod, a workload, and a CronJob. */
const podSpecPaths = ['spec', 'spec.template.spec', 'spec.jobTemplate.spec.template.spec'];

/** The images of the pods that an object makes. The object may have any form. */
export function imagesInObject(object: unknown): readonly string[] {
  const valueAt = (start: unknown, path: string): unknown =>
    path.split('.').reduce((value, key) => (value as Readonly<Record<string, unknown>> | undefined)?.[key], start);
  return podSpecPaths
    .flatMap((path) => [valueAt(object, `${path}.initContainers`), valueAt(object, `${path}.containers`)])
    .flatMap((containers): readonly unknown[] => (Array.isArray(containers) ? containers : []))
    .map((container) => valueAt(container, 'image'))
    .filter((image): image is string => typeof image === 'string' && image !== '');
}

/** The first add-on that these objects would install, and the file with its image. */
export function findAddOn(
  manifests: readonly { readonly object: unknown; readonly source: string }[],
): { readonly addOn: AddOn; readonly source: string } | undefined {
  for (const { object, source } of manifests) {
    const addOn = imagesInObject(object).map(addOnOfImage).find(Boolean);
    if (addOn !== undefined) return { addOn, source };
  }
  return undefined;
}
