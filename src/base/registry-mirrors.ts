/** Beginnings of image names that mean the same as another: an old address of a registry, or its mirror. */
export const registryMirrors: Readonly<Record<string, string>> = {
  'k8s.gcr.io/': 'registry.k8s.io/',
  'gcr.io/google_containers/': 'registry.k8s.io/',
  'gcr.io/google-containers/': 'registry.k8s.io/',
  'gcr.io/google_samples/': 'gcr.io/google-samples/',
  'mirror.gcr.io/': 'docker.io/',
  'ecr-public.aws.com/docker/': 'docker.io/',
  'public.ecr.aws/docker/': 'docker.io/',
  'registry.hub.docker.com/': 'docker.io/',
};
