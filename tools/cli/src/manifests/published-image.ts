/** The name of the published image, without a tag. */
// until-release
export const PUBLISHED_IMAGE: string | undefined = undefined;
/* after-release
export const PUBLISHED_IMAGE: string | undefined = "ghcr.io/gatewright/gatewright";
*/
