import type { JSX } from 'preact';
import {
  type DiagramLayout,
  type PartId,
  type PartWire,
  pathOfRoute,
  wiresOnRoute,
} from '../../../src/editor/graph/index.ts';
import type { InsideScene } from './inside-scene.ts';
import { classes } from './part-box.tsx';
import { kindOfPart, nodeOfPart } from './part-words.ts';

interface WiresProps {
  readonly scene: InsideScene;
  readonly layout: DiagramLayout;
}

/** The lines between the parts. An arrow points from who calls to who answers. A number is the last step of a part. */
export function Wires({ scene, layout }: WiresProps): JSX.Element {
  const numbers = new Map<PartId, number>();
  for (const [index, routes] of scene.routes.entries())
    for (const route of routes) {
      const [wire] = wiresOnRoute(layout, onScreen(scene, route));
      if (wire !== undefined) numbers.set(wire.part, index + 1);
    }
  const active = new Set(scene.routes.at(-1)?.flatMap((route) => wiresOnRoute(layout, onScreen(scene, route))));
  return (
    <g>
      {layout.wires.map((wire) => {
        const { part, x, fromY, toY } = wire;
        if (scene.cluster.absent.has(part) || scene.cluster.absent.has(`kubelet/${nodeOfPart(part)}`)) return null;
        const way = Math.sign(toY - fromY);
        const number = numbers.get(part);
        const isDead = isWireDead(scene, wire);
        const middle = (fromY + toY) / 2 - 1; // a number stays above the frame of its node
        return (
          <g
            key={part}
            class={classes(
              'inside-wire',
              active.has(wire) && 'active',
              isDead && 'down',
              number === scene.steps.length && 'current',
            )}
          >
            <path class="line" d={`M${x} ${fromY}V${toY - way * 5}`} />
            <path class="arrow" d={isDead ? `M${x - 4} ${middle - 4}l8 8m0-8-8 8` : `M${x} ${toY}l-4 ${-way * 6}h8z`} />
            {number !== undefined && (
              <g class="badge">
                <circle cx={x + 15} cy={middle} r={8} />
                <text class="middle" x={x + 15} y={middle + 4}>
                  {number}
                </text>
              </g>
            )}
          </g>
        );
      })}
    </g>
  );
}

/** The dots that travel along the routes of the current step. */
export function Requests({ scene, layout }: WiresProps): JSX.Element {
  const step = scene.steps.at(-1);
  const paths = new Set(scene.routes.at(-1)?.map((route) => pathOfRoute(layout, onScreen(scene, route))));
  paths.delete('');
  return (
    <g key={`${scene.frame?.replay.id} ${step?.id}`} class="requests">
      {[...paths].map((path) => (
        <circle
          key={path}
          class={classes('request-dot', step?.isTrouble === true && 'trouble')}
          r={5}
          style={{ offsetPath: `path('${path}')` }}
        />
      ))}
    </g>
  );
}

/** The kubelets of folded nodes share one wire. */
function onScreen({ cluster }: InsideScene, route: readonly PartId[]): readonly PartId[] {
  const node = route.map(nodeOfPart).find((name) => name !== undefined);
  if (node === undefined || cluster.nodes.some(({ item }) => item.name === node)) return route;
  const parts = route.map((part): PartId => (nodeOfPart(part) === undefined ? part : 'kubelet/*'));
  return parts.filter((part, index) => part !== parts[index - 1]);
}

function isWireDead({ cluster }: InsideScene, { part }: PartWire): boolean {
  const node = cluster.nodes.find(({ item }) => item.name === nodeOfPart(part));
  return (
    cluster.stopped.has(part) || (kindOfPart(part) !== 'runtime' && (node?.isSilent === true || node?.isCut === true))
  );
}
