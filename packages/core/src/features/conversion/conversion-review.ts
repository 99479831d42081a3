// Source: apiextensions-apiserver/pkg/apis/apiextensions/v1/types.go. v1beta1 has the same fields.
import type { KubernetesObject } from "../../k8s/object.ts";

export interface ConversionRequest {
  uid: string;
  /** The target group and version, such as `example.com/v1`. */
  desiredAPIVersion: string;
  /** The objects can have different versions. */
  objects: KubernetesObject[];
}

export interface ConversionResponse {
  uid: string;
  result: { status: "Success" } | { status: "Failure"; message: string };
  /** The converted objects, in the same order as in the request. */
  convertedObjects?: KubernetesObject[];
}

export interface ConversionReview {
  apiVersion: "apiextensions.k8s.io/v1" | "apiextensions.k8s.io/v1beta1";
  kind: "ConversionReview";
  response: ConversionResponse;
}
