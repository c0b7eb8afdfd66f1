/** A manifest with a block that was pasted carelessly, and the manifest that was meant. */
export interface Paste {
  readonly name: string;
  readonly text: string;
  readonly meant: string;
}

export const deployment: string = `apiVersion: apps/v1
kind: Deployment
metadata:
  name: web
spec:
  selector:
    matchLabels:
      app: web
  template:
    metadata:
      labels:
        app: web
    spec:
      containers:
      - name: web
        image: nginx
        ports:
        - containerPort: 80
      volumes:
      - name: data
        emptyDir: {}
`;

const probe = 'livenessProbe:\n  httpGet:\n    path: /\n    port: 80\n  periodSeconds: 3';
const resources = 'resources:\n  requests:\n    cpu: 250m # 요청\n  limits:\n    memory: 128Mi';
/** Each block, with the line that it may follow and its column there. */
const blocks: readonly (readonly [block: string, after: string, column: number])[] = [
  [resources, 'image:', 8],
  [probe, 'image:', 8],
  [`${probe}\n${resources}`, 'image:', 8],
  ['volumeMounts:\n- name: data\n  mountPath: /data', 'image:', 8],
  ['env:\n  - name: A\n    value: |\n      a: b\n\n      c\n  - name: B\n    value: b', 'image:', 8],
  ['securityContext:\n  capabilities:\n    drop: [ALL]', 'image:', 8],
  ['tolerations:\n- key: gpu\n  operator: Exists', 'emptyDir:', 6],
  ['strategy:\n  type: Recreate', 'emptyDir:', 2],
];

/** The manifest with a block after a line. The block's first line has a column of its own. */
export function paste(text: string, block: string, after: string, first: number, rest: number = first): string {
  const at = text.indexOf('\n', text.indexOf(after)) + 1;
  const lines = block.split('\n').map((line, index) => line && ' '.repeat(index === 0 ? first : rest) + line);
  return `${text.slice(0, at)}${lines.join('\n')}\n${text.slice(at)}`;
}

/** Each block at each place and depth: as a whole, and with only its first line at the cursor. */
export const pastes: readonly Paste[] = blocks.flatMap(([block, home, column]) =>
  ['        app:', 'image:', 'containerPort:', 'emptyDir:'].flatMap((after) =>
    [0, 2, 4, 6, 7, 8, 10, 12].flatMap((first) =>
      [...new Set([first, 0, 4])].map((rest) => ({
        name: `${block.match(/^\w+/gm)} after ${after.trim()} at ${first}, the rest at ${rest}`,
        text: paste(deployment, block, after, first, rest),
        meant: paste(deployment, block, home, column),
      })),
    ),
  ),
);
