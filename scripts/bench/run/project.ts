import { mkdirSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { stringify } from 'yaml';

/** Node.js servers, each with a Dockerfile, a Deployment and a Service. */
export interface Project {
  readonly folder: string;
  readonly namespace: string;
  /** Each is the name of a folder, and of its objects. */
  readonly apps: readonly string[];
}

/** The user who is logged in to the lab's registry. */
export const registryUser: string = 'me';
/** What each server logs before its first change. */
export const firstVersion: string = 'version-0';

/** Writes a project into a new folder with the name of its namespace. Its manifests are in `k8s`. */
export function writeProject(parent: string, namespace: string, imageCount: number): Project {
  const folder = path.join(parent, namespace);
  const project = { folder, namespace, apps: Array.from({ length: imageCount }, (_, at) => `${namespace}-app${at}`) };
  const write = (file: string, text: string) => {
    mkdirSync(path.dirname(path.join(folder, file)), { recursive: true });
    writeFileSync(path.join(folder, file), text);
  };
  for (const app of project.apps) {
    write(`${app}/Dockerfile`, 'FROM node:24\nWORKDIR /app\nCOPY . .\nCMD ["node", "server.js"]\n');
    write(`${app}/server.js`, serverSource(app, firstVersion));
    const documents = objectsOf(app, namespace).map((object) => stringify(object, { aliasDuplicateObjects: false }));
    write(`k8s/${app}.yaml`, documents.join('---\n'));
  }
  return project;
}

/** The file that the benchmark changes. */
export const savedFileOf = ({ folder, apps: [app = ''] }: Project): string => path.join(folder, app, 'server.js');

/** A server that logs its version when it listens. It has the app's name, so that no two apps share a build. */
export const serverSource = (app: string, version: string): string =>
  `require('http').createServer((_, response) => response.end('${app}')).listen(8080, () => console.log('${version}'));
process.on('SIGTERM', () => process.exit());
`;

function objectsOf(name: string, namespace: string): readonly object[] {
  const labels = { app: name };
  const containers = [{ name: 'server', image: `${registryUser}/${name}`, ports: [{ containerPort: 8080 }] }];
  const template = { metadata: { labels }, spec: { containers } };
  const metadata = { name, namespace };
  return [
    { apiVersion: 'apps/v1', kind: 'Deployment', metadata, spec: { selector: { matchLabels: labels }, template } },
    { apiVersion: 'v1', kind: 'Service', metadata, spec: { selector: labels, ports: [{ port: 8080 }] } },
  ];
}
