import { catalogWithAddOns } from '../../src/add-ons/index.ts';
import { similarImage } from '../../src/why/similar-images.ts';
import { afterAll, describe, expect, it, vi } from 'vitest';
import { type ImageError, parseImageReference } from '../../src/formats/index.ts';
import type { ImageSpec } from '../../src/images/image.ts';
import { createRegistry } from '../../src/images/image-registry.ts';
import { catalog as imageCatalog } from '../../src/images/catalog/catalog.ts';
import { createLab } from '../nodes/containers/lab.ts';

// Images load their programs. An import that outlives this file fails, and stays failed for the worker's later files.
afterAll(() => vi.dynamicImportSettled());

describe('image names', () => {
  it.each([
    ['gcr.io/google_containers/hpa-example', 'registry.k8s.io/hpa-example'],
    ['gcr.io/google-containers/pause:2.0', 'registry.k8s.io/pause:3.9'],
    ['k8s.gcr.io/busybox:1.24', 'registry.k8s.io/busybox:1.24'],
    ['gcr.io/google_samples/gb-frontend:v4', 'gcr.io/google-samples/gb-frontend:v4'],
    ['gcr.io/kubernetes-e2e-test-images/echoserver:2.1', 'registry.k8s.io/echoserver:1.10'],
    ['k8s.gcr.io/echoserver:1.8', 'registry.k8s.io/echoserver:1.3'],
    ['public.ecr.aws/docker/library/busybox:1.36', 'busybox:1.36'],
    ['mirror.gcr.io/library/nginx', 'nginx'],
    ['mirror.gcr.io/nginx', 'nginx'],
    ['registry.hub.docker.com/luksa/kubia', 'luksa/kubia'],
    ['wordpress:6-php8.0', 'wordpress:6.4.1'],
    ['bash:5.2', 'bash'],
  ])('%s is the same image as %s', (name, other) => {
    const registry = createRegistry(catalogWithAddOns);
    expect(registry.resolve(name).digest).toBe(registry.resolve(other).digest);
  });

  it('under an old address get the tags of the new one as a hint', () => {
    expect(() => createRegistry(catalogWithAddOns).resolve('k8s.gcr.io/echoserver:1.99')).toThrow(
      /^failed to pull and unpack image "k8s.gcr.io\/echoserver:1.99".* has among others: registry.k8s.io\/echoserver:/,
    );
  });

  it('are normalised as Docker does', () => {
    const names = [
      'nginx',
      'nginx:1.27',
      'luksa/kubia',
      'index.docker.io/nginx',
      'localhost/x',
      'localhost:5000/a/b:t',
      'registry.k8s.io/pause:3.9',
      `nginx:1.2@sha256:${'a'.repeat(64)}`,
    ];
    expect(names.map((name) => parseImageReference(name).name)).toEqual([
      'docker.io/library/nginx:latest',
      'docker.io/library/nginx:1.27',
      'docker.io/luksa/kubia:latest',
      'docker.io/library/nginx:latest',
      'localhost/x:latest',
      'localhost:5000/a/b:t',
      'registry.k8s.io/pause:3.9',
      `docker.io/library/nginx@sha256:${'a'.repeat(64)}`,
    ]);
  });

  it("are refused with the runtime's message if they are invalid", () => {
    for (const name of ['', 'Upper', 'a b', 'x:', 'x@sha256:short', '-x', 'a//b', 'x:tag:tag']) {
      expect(() => parseImageReference(name)).toThrow(expect.objectContaining({ code: 'InvalidName' }));
    }
    expect(() => parseImageReference('Nginx')).toThrow(
      'couldn\'t parse image name "Nginx": invalid reference format: repository name (library/Nginx) must be lowercase',
    );
    for (const name of ['N'.repeat(700_000), `nginx@sha256:${'a'.repeat(700_000)}`]) {
      expect(() => parseImageReference(name)).toThrow(
        expect.objectContaining({
          message: `couldn't parse image name "${name.slice(0, 255)}…": invalid reference format`,
        }),
      );
    }
  });
});

describe('the error for an image that the registry does not have', () => {
  const registry = createRegistry(catalogWithAddOns);
  /** What the error says after containerd's own text. */
  const complaint = (name: string): string => {
    const { name: long } = parseImageReference(name);
    const upstream = `failed to pull and unpack image "${long}": failed to resolve reference "${long}": ${long}: not found; `;
    try {
      registry.resolve(name);
    } catch (error) {
      const { code, message } = error as ImageError;
      expect([code, message.slice(0, upstream.length)]).toEqual(['NotFound', upstream]);
      return message.slice(upstream.length);
    }
    return 'there it is';
  };
  const meant = (name: string): string | undefined => /^did you mean (\S+)\? This lab's/.exec(complaint(name))?.[1];

  it('suggests a similar name, then lists the images that exist', () => {
    expect(complaint('ngnix')).toBe(
      "did you mean nginx? This lab's registry has among others: alpine, busybox, curlimages/curl, httpd, luksa/kubia, nginx, node, postgres, python, redis, ubuntu",
    );
    for (const tag of ['1.288', '1.228']) expect(complaint(`nginx:${tag}`)).toMatch(/^did you mean nginx:1\.28\?/);
    expect(complaint('vault')).toMatch(/^this lab's registry has among others: alpine, busybox, /);
  });

  it.each([
    ['golang:1.22-alpine', 'Go'],
    ['public.ecr.aws/docker/library/eclipse-temurin:21', 'Java'],
    ['gcr.io/distroless/java17-debian12', 'Java'],
    ['php:8-apache', 'PHP'],
  ])('names the language of %s first', (name, language) => {
    expect(() => createRegistry(catalogWithAddOns).resolve(name)).toThrow(
      new RegExp(`^this lab can't run ${language} programs\\. .*Run on a Real Cluster.*: not found$`),
    );
  });

  it("takes pushes of the lectures' apps, which the lectures build, but not of other images of the lab", () => {
    const names = ['smlinux/appjs', 'me/app', 'luksa/kubia', 'app', 'lab.drydock.dev/placeholder/me/app'];
    const { takesPush } = createRegistry(catalogWithAddOns);
    expect(names.filter((name) => takesPush(parseImageReference(name)))).toEqual(['smlinux/appjs', 'me/app']);
  });

  it.each([
    ['nginix', 'nginx'],
    ['ngix', 'nginx'],
    ['docker.io/nignx', 'nginx'],
    ['ngnix:1.25', 'nginx:1.25'],
    ['nginx:latset', 'nginx:latest'],
    ['nginx:latest-alpine', 'nginx:alpine'],
    ['nginx:v1.25', 'nginx:1.25'],
    ['nginx:1.25-alpin', 'nginx:1.25-alpine'],
    ['someone/ngnix', 'nginx'],
    ['prom/node-exportr', 'prom/node-exporter'],
    ['luska/kubia', 'luksa/kubia'],
    ['kubia', 'luksa/kubia'],
    ['someone/nginx', 'nginx'],
    ['registry.example.com/test-images/busybox', 'busybox'],
    ['curl', 'curlimages/curl'],
    ['hello-app', 'gcr.io/google-samples/hello-app:2.0'],
    ['node-alpine', 'node:alpine'],
    ['nginx1.25', 'nginx:1.25'],
    ['ubuntu:24', 'ubuntu:24.04'],
  ])('suggests for %s the existing image %s', (typed, wanted) => {
    expect(meant(typed)).toBe(wanted);
    expect(complaint(wanted)).toBe('there it is');
  });

  it.each([
    'gcr.io/google-samples/gb-frontend:v5',
    'prom/prometheus:v2.19.2',
    'quay.io/prometheus/node-exporter:v1.12.1-distroless',
    `registry.k8s.io/kube-state-metrics/kube-state-metrics:v2.20.0@sha256:${'ab'.repeat(32)}`,
    'quay.io/prometheus/node-exporter:v0.18.1',
    'quay.io/coreos/kube-state-metrics:v1.9.7',
    'grafana/grafana',
  ])('does not come for %s, which books use', (name) => expect(complaint(name)).toBe('there it is'));

  it('comes for a version of Prometheus without its v', () =>
    expect(complaint('prom/prometheus:3.5.0')).toMatch(/has: prom\/prometheus:v3/));

  it('suggests no image if none has a similar name', () => {
    const others = 'haproxy traefik vault prom/blackbox quay.io/coreos/etcd app web node:99 nginx:9.99';
    expect(others.split(' ').filter((name) => meant(name) !== undefined)).toEqual([]);
  });

  it('suggests no other program', () => {
    const others = `bitnami/nginx-exporter prom/snmp-exporter redis-exporter bitnami/kube-rbac-proxy postgis/postgis
      postgrest/postgrest coder/code me/post mssql kindest/node myshop mynginx myredis:1`;
    expect(others.split(/\s+/).filter((name) => meant(name) !== undefined)).toEqual([]);
  });

  it('has an image for each purpose for which people use others', () => {
    const similar = ['caddy', 'fedora', 'wbitt/network-multitool', 'stefanprodan/podinfo', 'stress-ng'].map(
      similarImage,
    );
    expect(similar.map((name) => complaint(name ?? ''))).toEqual(similar.map(() => 'there it is'));
  });

  it('lists the nearest published tags if only the tag is wrong', () => {
    expect(['busybox:1.99', 'nginx:1.25.99', 'nginx:latset', 'nginx:9.99', 'luksa/kubia:v5'].map(complaint)).toEqual([
      "did you mean busybox:1.38? This lab's registry has among others: busybox:1.38, busybox:1.37, busybox:1.36, busybox:latest",
      "did you mean nginx:1.25.5? This lab's registry has among others: nginx:1.25.5, nginx:1.25.4, nginx:1.25.3, nginx:latest",
      "did you mean nginx:latest? This lab's registry has among others: nginx:latest, nginx:1.31, nginx:1.30, nginx:1.29",
      "this lab's registry has among others: nginx:latest, nginx:1.31, nginx:1.30, nginx:1.29",
      "did you mean luksa/kubia:v4? This lab's registry has among others: luksa/kubia:v4, luksa/kubia:v3, luksa/kubia:v2, luksa/kubia:latest",
    ]);
  });
});

describe("the lab's registry", () => {
  it('has exactly the tags that were published', () => {
    const registry = createRegistry(catalogWithAddOns);
    const has = (name: string): boolean => {
      try {
        return registry.resolve(name).digest !== '';
      } catch {
        return false;
      }
    };
    const published =
      'nginx nginx:1 nginx:1.7.9 nginx:1.15.4 nginx:1.25.2 nginx:1.25-alpine nginx:stable-alpine nginx:1.25.3-alpine3.18-slim node:7 node:18-alpine node:20.11.1-bookworm-slim node:lts node:lts-alpine node:iron busybox:1.28 busybox:1.36.1-musl alpine:3.12 alpine:3.20.3 debian:bookworm-slim debian:12.5 ubuntu:22.04 ubuntu:jammy httpd:2.4.58-alpine perl:5.34.0 curlimages/curl:8.5.0';
    const never =
      'nginx:0.1 nginx:9.99 nginx:1.25.99 nginx:1.25.3-alpine3.12 nginx:1.7.9-alpine nginx:latest-alpine node:18.99 node:6-bookworm busybox:1.28-alpine alpine:3.99 debian:slim ubuntu:22 ubuntu:24.4 httpd:3';
    expect(published.split(' ').filter((name) => !has(name))).toEqual([]);
    expect(never.split(' ').filter(has)).toEqual([]);
  });

  it('has images that know their version', async () => {
    const lab = createLab();
    const ask = async (image: string, ...command: string[]) => {
      const { id } = await lab.run({ image, command });
      await lab.exit(id);
      return lab.log(id);
    };
    expect(await ask('nginx:1.25.2', 'nginx', '-v')).toBe('nginx version: nginx/1.25.2\n');
    expect(await ask('nginx:1.15-alpine', 'printenv', 'NGINX_VERSION')).toBe('1.15.12\n');
    expect(await ask('node:18-alpine', 'printenv', 'NODE_VERSION')).toMatch(/^18\.20\.\d+\n$/);
    expect(await ask('alpine:3.12', 'cat', '/etc/alpine-release')).toMatch(/^3\.12\.\d+\n$/);
  });

  it('finds an image by its digest, even if its tag was never used', () => {
    const { digest } = createRegistry(catalogWithAddOns).resolve('nginx:1.25.2-alpine');
    expect(createRegistry(catalogWithAddOns).resolve(`nginx@${digest}`).config.environment).toMatchObject({
      NGINX_VERSION: '1.25.2',
    });
  });

  it('runs a placeholder for an unknown image if it is set to, and the log says so', async () => {
    const lab = createLab({ unknownImages: 'placeholder' });
    const { id } = await lab.run({ image: 'ruby:3', command: ['ruby'] });
    expect(await lab.log(id)).toBe(
      "This is a placeholder. The lab's registry does not have docker.io/library/ruby:3, so nothing of it runs here: the container only waits to be stopped.\n",
    );
    expect(lab.runtime.containerStatus(id)?.state).toBe('running');
  });

  it('keeps a pushed image by name and by digest, and moves the name at the next push', async () => {
    const lab = createLab();
    const push = (text: string) =>
      lab.registry.add({
        names: ['me/app:v1'],
        config: { command: ['/bin/cat', '/hello'] },
        layers: [...busybox.layers, { '/hello': text }],
      });
    const first = push('one\n');
    const run = async (image: string) => {
      const { id } = await lab.run({ image });
      await lab.exit(id);
      return lab.log(id);
    };
    expect(await run('me/app:v1')).toBe('one\n');
    push('two\n');
    expect(await run('me/app:v1')).toBe('two\n');
    expect(await run(`me/app@${first.digest}`)).toBe('one\n');
  });

  it('suggests no latest for a repository that has none', async () => {
    await expect(createLab().run({ image: 'registry.k8s.io/kubectl' })).rejects.toThrow(
      /registry has: registry.k8s.io\/kubectl:v1\.36\.0, /,
    );
  });

  it('has images that all start and have all their commands', async () => {
    const lab = createLab();
    const specs = [
      ...imageCatalog.images,
      ...imageCatalog.families.flatMap(({ repository, image }) =>
        ['', 'alpine'].map((variant) => ({ names: [repository], ...image({ version: '1.25.2', variant }) })),
      ),
    ];
    const { programs } = lab.containerOf((await lab.run({ image: 'registry.k8s.io/pause' })).id).system.host;
    const missing = specs.flatMap((spec) =>
      spec.layers.flatMap((layer) =>
        Object.entries(layer).flatMap(([path, entry]) =>
          typeof entry === 'object' && 'program' in entry && !programs.get(entry.program) ? [path] : [],
        ),
      ),
    );
    expect(missing).toEqual([]);
    const runsNode = (name: string) => /^(?:luksa\/kubia|node$|alpine\/(?:helm|k8s))|\/kubectl|distroless/.test(name);
    for (const name of new Set(specs.map((spec) => spec.names[0] as string))) {
      const needsManifest = /\/(?:kube-(?:apiserver|controller-manager|scheduler|proxy)|coredns)$/.test(name);
      if (runsNode(name) || needsManifest) continue;
      const { id, sandbox } = await lab.run({
        image: name,
        ...(name.startsWith('hashicorp') ? { args: ['-text=x'] } : {}),
      });
      expect([name, lab.runtime.containerStatus(id)?.exitCode]).toEqual([name, undefined]);
      await lab.runtime.removePodSandbox(sandbox.id);
    }
  });

  it('has images that answer as tutorials show', async () => {
    const lab = createLab();
    const client = await lab.run({ image: 'curlimages/curl', command: ['sleep', '1000'] });
    const get = async (image: string, port: number, path = '/', args?: readonly string[]) => {
      const { sandbox } = await lab.run({ image, ...(args === undefined ? {} : { args }) }, { hostname: 'pod-x' });
      for (let tries = 0; ; tries++) {
        const { stdout, code } = await lab.exec(client.id, ['curl', '-s', `${sandbox.ip}:${port}${path}`]);
        if (code !== 7 || tries === 100) return stdout;
        await new Promise((resolve) => setTimeout(resolve, 10)); // the server is still starting
      }
    };
    expect(await get('httpd', 80)).toBe('<html><body><h1>It works!</h1></body></html>\n');
    expect(await get('hashicorp/http-echo', 5678, '/', ['-text=hello'])).toBe('hello\n');
    expect(await get('gcr.io/google-samples/kubernetes-bootcamp:v2', 8080)).toBe(
      'Hello Kubernetes bootcamp! | Running on: pod-x | v=2\n',
    );
    const bootcamp = await lab.run({ image: 'gcr.io/google-samples/kubernetes-bootcamp:v1' });
    expect((await lab.exec(bootcamp.id, ['cat', 'server.js'])).stdout).toContain('listen(8080)');
    expect(await get('registry.k8s.io/serve_hostname', 9376)).toBe('pod-x\n');
    expect(await get('gcr.io/google-samples/hello-app:1.0', 8080)).toBe(
      'Hello, world!\nVersion: 1.0.0\nHostname: pod-x\n',
    );
    expect(
      await get('registry.k8s.io/e2e-test-images/agnhost:2.39', 9000, '/hostname', ['netexec', '--http-port=9000']),
    ).toBe('pod-x');
    const perl = async (program: string) => {
      const { id } = await lab.run({ image: 'perl:5.34.0', command: ['perl', '-Mbignum=bpi', '-wle', program] });
      await lab.exit(id);
      return lab.log(id);
    };
    expect([await perl('print bpi(1)'), await perl('print bpi(20)')]).toEqual(['3\n', '3.1415926535897932385\n']);
    // It ends as the output in Kubernetes' own tutorial does.
    expect(await perl('print bpi(2000)')).toMatch(/^3\.14159\d{1984}4780275901\n$/);
    expect(await perl('print bpi(99999999)')).toBe('perl: the lab computes at most 20000 digits of pi\n');
    expect(await perl('print bpi(20) + 1')).toMatch(/^perl: this is not Perl\./);
    const hog = await lab.run({
      image: 'polinux/stress',
      command: ['stress'],
      args: ['--vm', '1', '--vm-bytes', '250M', '--vm-hang', '1'],
      memoryLimitBytes: 100 * 1024 * 1024,
    });
    await lab.exit(hog.id);
    expect(lab.runtime.containerStatus(hog.id)).toMatchObject({ reason: 'OOMKilled' });
  });
});

const busybox = imageCatalog.images.find((spec) => spec.names.includes('registry.k8s.io/busybox')) as ImageSpec;

it.each(['debian', 'alpine', 'centos:7', 'nginx'])('%s has the standard folders', async (image) => {
  const lab = createLab();
  const { id } = await lab.run({ image, command: ['sleep', '1000'] });
  const folders = ['/var/tmp', '/mnt', '/media', '/lib', '/var/cache', '/usr/local/share'];
  expect((await lab.exec(id, ['stat', '-Lc', '%a', ...folders])).stdout).toBe(`1777\n${'755\n'.repeat(5)}`);
});
