/** A map that rejects unknown keys. */
export const closed = { type: "object", additionalProperties: false } as const;

/** A map whose keys are all optional. */
export const optional = { ...closed, errorMessage: "must be a map, which can be empty: {}" } as const;

export const text = { type: "string", minLength: 1 } as const;
