import { type CertificateData, createCa, createCertificate } from "@gatewright/core/tls";
import { getServiceHosts } from "@gatewright/kubernetes/certificates";

/** Creates a certificate for the default Service and more hosts. Returns it with its CA, by file name. */
export async function createFiles(...hosts: string[]): Promise<CertificateData> {
  const serviceHosts = getServiceHosts("gatewright", "gatewright-system");
  return createCertificate(await createCa(1825), [...serviceHosts, ...hosts], 90);
}

let made: Promise<CertificateData> | undefined;

/** Returns a certificate and its CA by file name. They are created once for each test run. */
export function testCertificate(): Promise<CertificateData> {
  made ??= createFiles();
  return made;
}

export async function testCa(): Promise<string> {
  return (await testCertificate())["ca.crt"] ?? "";
}
