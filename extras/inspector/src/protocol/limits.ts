/** The most reviews that a server keeps. */
export const MAX_REVIEWS = 500;

/** The most JSON that a server keeps for all reviews together. */
export const MAX_MEBIBYTES = 16;
