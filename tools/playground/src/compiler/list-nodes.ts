import type { Node } from "@babel/types";

const isNode = (value: unknown): value is Node => typeof (value as Node | null | undefined)?.type === "string";

/** Lists a node and its descendants, except for ambient declarations (`declare`), which never run. */
export function listNodes(root: Node, nodes: Node[] = []): Node[] {
  if ("declare" in root && root.declare === true) return nodes;
  nodes.push(root);
  for (const child of Object.values(root).flat()) {
    if (isNode(child)) listNodes(child, nodes);
  }
  return nodes;
}
