import type { ReportIssue } from "../installation.ts";

// `path-component` in github.com/distribution/reference, such as `my-app` in `example.com/my-app`.
const PATH_COMPONENT = /[a-z0-9]+(?:(?:\.|__?|-+)[a-z0-9]+)*/.source;
const HOST = /(?:[\w.-]+|\[[\da-fA-F:]+\])(?::\d+)?\//.source;
const TAG = /:\w[\w.-]{0,127}/.source;
const DIGEST = /@[a-z\d]+(?:[-_+.][a-z\d]+)*:[\da-f]+/.source;
const IMAGE_REFERENCE = new RegExp(`^(?:${HOST})?${PATH_COMPONENT}(?:/${PATH_COMPONENT})*(?:${TAG})?(?:${DIGEST})?$`);

/** Returns whether a text is a valid reference to a container image: `[host[:port]/]name[/name][:tag][@digest]`. */
export const isImageReference = (text: string): boolean => IMAGE_REFERENCE.test(text);

/** Matches an image with a digest, or with a tag other than `latest`. */
const PINNED_IMAGE = /@sha256:|:(?!latest$)[^/:]+$/;

export function checkImage(image: string | undefined, isYaml: boolean, error: ReportIssue, warn: ReportIssue): void {
  if (image === undefined) {
    const dockerfile = isYaml
      ? "or the one in Gatewright's repository if you have no custom plugin packages"
      : "because the image must contain this file (see docs/guides/serve.md in Gatewright's repository)";
    error(
      "/deployment",
      "needs an image with your plugins: build it with `docker build -t IMAGE .`, and push it with `docker push " +
        `IMAGE\`. Use your project's Dockerfile, ${dockerfile}. ` +
        "Then set deployment.image or use --image IMAGE, such as registry.example.com/my-webhook:1",
    );
  } else if (!isImageReference(image)) {
    error("/deployment/image", `must be host/name:tag in lowercase, not "${image}"`);
  } else if (!PINNED_IMAGE.test(image)) {
    warn(
      "/deployment/image",
      `the tag of ${image} can point to different images in different replicas: use a version or a digest`,
    );
  }
}
