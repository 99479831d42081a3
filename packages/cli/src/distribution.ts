// Where users get Gatewright's packages and its image. The first release switches these texts.

// until-release
/** Returns how to install one of Gatewright's packages in the user's project. */
export const getInstallAdvice = (name: string): string =>
  `in your clone of Gatewright, run npm run vendor -- PROJECT_FOLDER ${name}`;

/** The name of the published image, without a tag. */
export const PUBLISHED_IMAGE: string | undefined = undefined;
/* after-release
// Returns how to install one of Gatewright's packages in the user's project.
export const getInstallAdvice = (name: string): string =>
  `run npm install ${name === "@gatewright/testing" ? "--save-dev " : ""}${name}`;

// The name of the published image, without a tag.
export const PUBLISHED_IMAGE: string | undefined = "ghcr.io/gatewright/gatewright";
*/
