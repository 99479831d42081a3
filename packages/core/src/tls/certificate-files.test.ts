import { mkdir, rename, rm, writeFile } from "node:fs/promises";
import { dirname } from "node:path";
import { expect } from "chai";
import { before, describe, it } from "mocha";
import { createPemFiles, useCertificateWatchers, waitForPolls, write } from "../../test/certificate-watchers.ts";
import { until } from "../../test/servers.ts";
import {
  type Authority,
  catchError,
  createAuthority,
  daysFromNow,
  temporaryFolders,
} from "../../test/test-authority.ts";
import type { CertificatePem } from "./certificate.ts";
import { watchCertificateFiles } from "./certificate-files.ts";

async function replace(file: string, content: string): Promise<void> {
  await writeFile(`${file}.new`, content);
  await rename(`${file}.new`, file);
}

describe("watchCertificateFiles(files, options)", () => {
  const folder = temporaryFolders();
  const watch = useCertificateWatchers();
  let authority: Authority;
  let a: CertificatePem;
  let b: CertificatePem;

  before(async () => {
    authority = await createAuthority();
    [a, b] = await Promise.all([authority.issue(), authority.issue()]);
  });

  describe("at startup", () => {
    it("names the file that is missing, is malformed or does not match the others", async () => {
      const files = await createPemFiles(await folder(), { cert: a.cert, key: b.key });
      const missing = { ...files, key: `${files.key}.none` };
      const missingCa = { ...files, key: files.key, ca: `${files.cert}.ca` };
      for (const [bad, message] of [
        [missing, `${missing.key} cannot be read: ENOENT`],
        [missingCa, `${missingCa.ca} cannot be read: ENOENT`],
        [files, `${files.key} is not the key of the certificate in ${files.cert}`],
        [{ ...files, cert: files.key }, `${files.key} has no PEM certificate`],
      ] as const) {
        const error = await catchError(() => watchCertificateFiles(bad));
        expect(error).to.include({ code: "GW_CERTIFICATE" });
        expect(error.message).to.include(message);
      }
    });

    it("uses an expired certificate until it is replaced, and reports the date once", async () => {
      const expired = await authority.issue({ notAfter: daysFromNow(-0.5) });
      const files = await createPemFiles(await folder(), expired);
      const { source, errors } = await watch(files);
      expect(source.current().cert).to.equal(expired.cert);
      await waitForPolls();
      expect(errors).to.have.length(1);
      expect(errors[0]).to.include(`${files.cert}: the certificate expired on 20`);
      await write(files, b);
      await until("the new certificate is used", () => source.current().cert === b.cert);
    });
  });

  describe("when the files change", () => {
    it("loads new files after their folder was deleted", async () => {
      const files = await createPemFiles(await folder(), a);
      const { source, errors, untilServed } = await watch(files);
      // Otherwise, the key could go first, and be the file that is reported.
      await rm(files.cert);
      await rm(dirname(files.cert), { recursive: true });
      await until("the missing file is reported", () => errors.length > 0);
      expect(errors[0]).to.include(`${files.cert} cannot be read: ENOENT`);
      expect(source.current().cert).to.equal(a.cert);
      await mkdir(dirname(files.cert));
      await write(files, b);
      await untilServed(b);
    });
  });

  it("keeps the old certificate while the new files do not match, and reports one error", async () => {
    const files = await createPemFiles(await folder(), a);
    const { source, errors, reloads, untilServed } = await watch(files);
    await replace(files.cert, b.cert);
    await until("the mismatch is reported", () => errors.length > 0);
    await waitForPolls();
    const mismatch = `${files.key} is not the key of the certificate in ${files.cert}`;
    expect(errors).to.deep.equal([mismatch]);
    expect(source.current().cert).to.equal(a.cert);
    expect(reloads).to.deep.equal([]);
    await writeFile(files.key, b.key);
    await untilServed(b);
  });

  it("does not replace a valid certificate by one that API servers reject", async () => {
    const files = await createPemFiles(await folder(), a);
    const { source, errors } = await watch(files);
    await write(files, await authority.issue({ notAfter: daysFromNow(-0.5) }));
    await until("the expired certificate is reported", () => errors.some((message) => message.includes("expired on")));
    await write(files, await authority.issue({ notBefore: daysFromNow(1) }));
    await until("the future certificate is reported", () =>
      errors.some((message) => message.includes("not valid before")),
    );
    await write(files, await authority.issue({ usage: "clientAuth" }));
    await until("the usage is reported", () => errors.some((message) => message.includes("without serverAuth")));
    expect(source.current().cert).to.equal(a.cert);
  });

  it("calls listeners until they are removed", async () => {
    const files = await createPemFiles(await folder(), a);
    const { source, untilServed } = await watch(files);
    const notified: string[] = [];
    const remove = source.onChange((certificate) => notified.push(certificate.cert));
    await write(files, b);
    await untilServed(b);
    expect(notified).to.deep.equal([b.cert]);
    remove();
    await write(files, a);
    await untilServed(a, 2);
    expect(notified).to.deep.equal([b.cert]);
  });
});
