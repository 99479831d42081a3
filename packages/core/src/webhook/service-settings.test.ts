import { expect } from "chai";
import { describe, it } from "mocha";
import { catchError } from "../../test/test-authority.ts";
import type { ConfigurationError } from "../diagnostics/errors.ts";
import { definePlugin } from "../plugin/define-plugin.ts";
import { loadWebhooks } from "./load-webhooks.ts";

const plugin = definePlugin({
  name: "scan",
  services: ["scanner"],
  validate: { on: { "v1/pods": ["CREATE"] }, handle() {} },
})();

const url = "https://scanner.security.svc";
const load = (services: unknown) => loadWebhooks({ "a.example.com": { plugins: [{ plugin, services } as never] } });

describe("the settings of a plugin's services", () => {
  it("may name files that don't exist yet, because manifests are generated elsewhere", async () => {
    const scanner = { url: `${url}:8443/v1/`, tokenFile: "/a", tokenHeader: "X-Key", certFile: "/b", keyFile: "/c" };
    expect((await load({ scanner }))[0]?.plugins[0]?.serviceSettings).to.deep.equal({ scanner });
  });

  const errors: [services: unknown, pointer: string, message: string][] = [
    [undefined, "", 'plugin "scan" calls the service "scanner": list it as { plugin, services: { scanner:'],
    [["scanner"], "/services", "must be object, not array"],
    [
      { scanner: { url }, scaner: { url } },
      "/services/scaner",
      'declares no service "scaner" (did you mean "scanner"?)',
    ],
    [{ scanner: url }, "/services/scanner", 'must be { url: "https://…" }'],
    [{ scanner: { url: undefined } }, "/services/scanner", '"url" is missing'],
    [{ scanner: { url: "scanner.security.svc" } }, "/services/scanner/url", "must be an http or https URL"],
    [{ scanner: { url: "https://a:s3cr3t@scanner" } }, "/services/scanner/url", "without a password or a query"],
    [{ scanner: { url: `${url}?key=s3cr3t` } }, "/services/scanner/url", "without a password or a query"],
    [{ scanner: { url: `${url}:99999` } }, "/services/scanner/url", "has an invalid host or port"],
    [{ scanner: { url, token: "s3cr3t" } }, "/services/scanner/token", 'unknown key "token"'],
    [{ scanner: { url, tokenHeader: "X-Key" } }, "/services/scanner/tokenHeader", "needs tokenFile"],
    [{ scanner: { url, certFile: "/a" } }, "/services/scanner/certFile", "needs keyFile"],
    [{ scanner: { url, keyFile: "/a" } }, "/services/scanner/keyFile", "needs certFile"],
    [{ scanner: { url: "http://scanner", caFile: "/a" } }, "/services/scanner/caFile", "needs an https URL"],
  ];
  for (const [services, pointer, message] of errors) {
    it(`rejects ${JSON.stringify(services)}`, async () => {
      const error = (await catchError(() => load(services))) as ConfigurationError;
      expect(error.issues).to.have.length(1);
      expect(error.issues[0]).to.include({ pointer: `/webhooks/a.example.com/plugins/0${pointer}` });
      expect(error.message).to.include(message).and.not.to.include("s3cr3t");
    });
  }
});
