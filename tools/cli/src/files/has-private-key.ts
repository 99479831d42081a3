/** Returns whether a text contains a private key in PEM format. */
export function hasPrivateKey(pem: string): boolean {
  return /-----BEGIN [A-Z ]*PRIVATE KEY-----/.test(pem);
}
