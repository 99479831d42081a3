export const CORE = "@gatewright/core";

export const describeMissingModule = (name: string) => `Cannot import "${name}". The playground has only ${CORE}.`;
