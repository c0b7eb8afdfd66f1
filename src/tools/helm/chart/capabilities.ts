import { type GoValue, GoObject, goFunction, withType } from '../../../formats/template/index.ts';
import { Struct } from '../functions/go-types.ts';
import { ChartError } from './chart-error.ts';

/** What a chart may know about the cluster. */
export interface Capabilities {
  /** Such as v1.34.0. */
  readonly kubeVersion: string;
  /** Such as `apps/v1` and `apps/v1/Deployment`. */
  readonly apiVersions: readonly string[];
}

/** The release of Helm that ours behaves like. */
export const helmVersion = 'v4.2.0';

const groups = {
  'admissionregistration.k8s.io': 'v1 v1alpha1 v1beta1',
  'internal.apiserver.k8s.io': 'v1alpha1',
  apps: 'v1 v1beta1 v1beta2',
  'authentication.k8s.io': 'v1 v1alpha1 v1beta1',
  'authorization.k8s.io': 'v1 v1beta1',
  autoscaling: 'v1 v2',
  batch: 'v1 v1beta1',
  'certificates.k8s.io': 'v1 v1beta1 v1alpha1',
  'coordination.k8s.io': 'v1alpha2 v1beta1 v1',
  'discovery.k8s.io': 'v1 v1beta1',
  'events.k8s.io': 'v1 v1beta1',
  extensions: 'v1beta1',
  'flowcontrol.apiserver.k8s.io': 'v1 v1beta1 v1beta2 v1beta3',
  'networking.k8s.io': 'v1 v1beta1',
  'node.k8s.io': 'v1 v1alpha1 v1beta1',
  policy: 'v1 v1beta1',
  'rbac.authorization.k8s.io': 'v1 v1beta1 v1alpha1',
  'resource.k8s.io': 'v1 v1beta2 v1beta1 v1alpha3',
  'scheduling.k8s.io': 'v1alpha2 v1beta1 v1',
  'storage.k8s.io': 'v1beta1 v1 v1alpha1',
  'storagemigration.k8s.io': 'v1beta1',
  'apiextensions.k8s.io': 'v1beta1 v1',
};

/** What `helm template` assumes when it asks no cluster. */
export const defaultCapabilities: Capabilities = {
  kubeVersion: 'v1.36.0',
  apiVersions: [
    'v1',
    ...Object.entries(groups).flatMap(([group, all]) => all.split(' ').map((one) => `${group}/${one}`)),
  ],
};

/** A cluster's version without what providers add to it: v1.33.4 for v1.33.4-gke.12. Throws a ChartError. */
export function plainKubeVersion(version: string): string {
  const numbers = /^\s*v?(\d+(?:\.\d+)+)/.exec(version)?.[1];
  if (numbers === undefined) throw new ChartError(`could not parse ${JSON.stringify(version)} as version`);
  return `v${numbers}`;
}

/** `.Capabilities` */
export function capabilitiesObject({ kubeVersion, apiVersions }: Capabilities): GoValue {
  const plain = plainKubeVersion(kubeVersion);
  const [Major, Minor] = plain.slice(1).split('.');
  const Version = kubeVersion.replace(/^v?/, 'v');
  const build = { Version: helmVersion, GitCommit: '', GitTreeState: '', GoVersion: '', KubeClientVersion: 'v1.36' };
  return new GoObject('*common.Capabilities', 'struct', {
    KubeVersion: new GoObject(
      'common.KubeVersion',
      'struct',
      { Version, Major, Minor },
      {
        String: goFunction([], () => plain),
        GitVersion: goFunction([], () => Version),
      },
    ),
    APIVersions: withType([...apiVersions], {
      name: 'common.VersionSet',
      methods: { Has: goFunction(['string'], (name) => apiVersions.includes(name)) },
    }),
    HelmVersion: new Struct('version.BuildInfo', { version: helmVersion, kube_client_version: 'v1.36' }, {}, build),
  });
}
