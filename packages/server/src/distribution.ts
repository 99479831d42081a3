// Where users get Gatewright's packages and its image. The first release switches these texts.

/** Returns how to install one of Gatewright's packages in the user's project. */
export function getInstallAdvice(name: string): string {
  // until-release
  return `in your clone of Gatewright, run npm run vendor -- PROJECT_FOLDER ${name}`;
  /* after-release
  return `run npm install ${name === "@gatewright/testing" ? "--save-dev " : ""}${name}`;
  */
}

/** The name of the published image, without a tag. */
// until-release
export const PUBLISHED_IMAGE: string | undefined = undefined;
/* after-release
export const PUBLISHED_IMAGE: string | undefined = "ghcr.io/gatewright/gatewright";
*/
