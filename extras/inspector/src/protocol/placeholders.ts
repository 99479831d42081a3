/** Stands for a hidden value. */
export const REMOVED = "(removed)";

/** Stands for a hidden value that differs from the one in `oldObject`. */
export const CHANGED = "(changed)";

/** Stands for a hidden value with which a plugin has replaced another. */
export const MUTATED = "(mutated)";

/** Matches any of the placeholders. */
export const ANY_PLACEHOLDER = /\((?:removed|changed|mutated)\)/;
