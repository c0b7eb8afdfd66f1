import type { JSX } from 'preact';
import { type DiagramSize, layOutDiagram } from '../../../src/editor/graph/index.ts';
import { translate } from '../../shared/translate.ts';
import { ControlPlane, layOutApi, planePath } from './control-plane.tsx';
import { FoldedNodes, NodeFrame, NodeParts, Pods } from './node-box.tsx';
import type { DiagramProps } from './part-box.tsx';
import { Requests, Wires } from './wires.tsx';

/** The control plane above its nodes, as one SVG picture. */
export function Diagram({ size, ...props }: DiagramProps & { readonly size: DiagramSize }): JSX.Element {
  const { scene } = props;
  const { nodes, folded, waiting } = scene.cluster;
  const layout = layOutDiagram(
    size,
    nodes.map(({ item }) => item.name),
    folded.length > 0,
  );
  const placed = layout.nodes.flatMap((place, index) =>
    nodes[index] === undefined ? [] : [{ node: nodes[index], layout: place }],
  );
  const areas = [
    [waiting, layOutApi(scene, layout).tray] as const,
    ...placed.map(({ node, layout: { pods } }) => [node.pods, pods] as const),
  ];
  return (
    // biome-ignore lint/a11y/useSemanticElements: a picture whose parts are buttons
    <svg
      class="diagram"
      role="group"
      aria-label={translate(
        'The components of the cluster. They talk only to the API server, and only it talks to etcd.',
      )}
      viewBox={`0 0 ${size.width} ${size.height}`}
      width={Math.floor(size.width * size.scale)}
      height={Math.floor(size.height * size.scale)}
    >
      <path class="plane" d={planePath(layout)} />
      <ControlPlane {...props} layout={layout} />
      {placed.map((each) => (
        <g key={each.layout.name}>
          <NodeFrame {...props} {...each} />
          <NodeParts {...props} {...each} />
        </g>
      ))}
      {layout.folded && <FoldedNodes {...props} rect={layout.folded} />}
      <Wires scene={scene} layout={layout} />
      <Pods {...props} areas={areas} />
      <Requests scene={scene} layout={layout} />
    </svg>
  );
}
