/** `deployment` describes the manifests, so editing it needs no new image. An image can't even contain its own digest. */
import type { AnyNode, ObjectExpression, Property } from "acorn";
import { deploymentSchema } from "../config/deployment-schema.ts";
import { configFileSchema } from "../config/schema.ts";
import { getName, listChildren } from "./syntax-tree.ts";

/**
 * Removes the configuration's `deployment` key from a syntax tree, but not a plugin's option of the same name.
 *
 * @param isNested - whether the node is part of a property, an array or a call
 */
export function removeDeployment(node: AnyNode, isNested = false): void {
  if (node.type === "CallExpression" && node.callee.type === "Identifier" && node.callee.name === "defineConfig") {
    for (const argument of node.arguments) {
      if (argument.type === "ObjectExpression") removeKey(argument);
      removeDeployment(argument);
    }
    return;
  }
  if (node.type === "ObjectExpression" && (findProperty(node, "webhooks") || (!isNested && isPartOfConfig(node)))) {
    removeKey(node);
  }
  const nests = ["Property", "ArrayExpression", "CallExpression", "NewExpression"].includes(node.type);
  for (const child of listChildren(node)) removeDeployment(child, isNested || nests);
}

/** Returns whether an object looks like settings that a configuration spreads, as in `{ ...shared, webhooks }`. */
function isPartOfConfig(object: ObjectExpression): boolean {
  const value = findProperty(object, "deployment")?.value;
  if (value === undefined || value.type === "Literal" || !fits(object, configFileSchema)) return false;
  return value.type !== "ObjectExpression" || fits(value, deploymentSchema);
}

function fits(object: ObjectExpression, { properties }: { readonly properties: object }): boolean {
  return object.properties.map(getName).every((name) => name === undefined || Object.hasOwn(properties, name));
}

function findProperty(object: ObjectExpression, name: string): Property | undefined {
  return object.properties.find((property): property is Property => getName(property) === name);
}

function removeKey(object: ObjectExpression): void {
  object.properties = object.properties.filter((property) => getName(property) !== "deployment");
}
