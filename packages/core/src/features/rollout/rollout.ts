import type { ResolvedPath } from "../../http/http-handler.ts";
import type { CertificateSource } from "../../tls/certificate-source.ts";
import { createRecord } from "./record.ts";
import { getRecordId, toPlainPath } from "./record-paths.ts";
import { createRecordedRoutes, type RunningVersion } from "./recorded-routes.ts";
import type { Registration, RegistrationContext, RegistrationProvider } from "./registration.ts";
import { SelfTest } from "./self-test/self-test.ts";

/** What a server with `registration` adds: it registers its webhooks, and can replace another version safely. */
export class Rollout {
  /** Undefined until the registered webhooks have been read. */
  registration: Registration | undefined;
  readonly #version: RunningVersion;
  readonly #certificate: CertificateSource;
  readonly #selfTest: SelfTest;
  readonly #getRecordedRoute: ReturnType<typeof createRecordedRoutes>;

  constructor(version: RunningVersion, certificate: CertificateSource) {
    this.#version = version;
    this.#certificate = certificate;
    this.#selfTest = new SelfTest(version.pipeline, version.log, () => this.registration?.getRecords?.() ?? []);
    this.#getRecordedRoute = createRecordedRoutes(version, () => this.registration, this.#getSecret);
  }

  async register(
    provider: RegistrationProvider,
    context: Omit<RegistrationContext, "getRecord" | "certificate">,
  ): Promise<void> {
    this.registration = await provider({
      ...context,
      certificate: this.#certificate,
      getRecord: (phase) => createRecord(this.#version.pipeline.webhooks, phase, this.#getSecret()),
    });
  }

  /** Resolves the paths of the self-test, and those that end with the ID of a record. */
  readonly resolvePath = (path: string): ResolvedPath => {
    const id = getRecordId(path);
    if (id === undefined) return { path, findRoute: (finalPath) => this.#selfTest.findRoute(finalPath) };
    return {
      path: toPlainPath(path),
      // No record has a conversion, and its path needs no client certificate.
      findRoute: (plainPath) =>
        this.#version.routes.get(plainPath)?.kind === "conversion" ? undefined : this.#getRecordedRoute(plainPath, id),
    };
  };

  /** Returns why the API server shouldn't call this server. It must first know the paths of the previous version. */
  unready(): string[] {
    const issues = this.registration?.unready() ?? ["the webhook configurations have not been read yet"];
    return issues.map((issue) => `registration (${issue})`);
  }

  /** Returns why this version must not replace the old replicas, which keep serving meanwhile. */
  async checkNewVersion(url: string): Promise<string[]> {
    if (!(await this.registration?.isRollingOut())) return [];
    const { unready, pipeline } = this.#version;
    const reasons = await unready({ ignoreUnserved: false });
    if (reasons.length === 0) reasons.push(...pipeline.listMissingRoles().map((plugin) => `plugin ${plugin}`));
    if (reasons.length === 0) reasons.push(...(await this.#selfTest.run(url)));
    if (reasons.length === 0) reasons.push(...((await this.registration?.checkValidity()) ?? []));
    return reasons;
  }

  /** The certificate's key is the only secret that the replicas of all versions share. */
  readonly #getSecret = (): string => this.#certificate.current().key;
}
