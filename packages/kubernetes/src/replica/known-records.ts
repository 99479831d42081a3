import { setTimeout as delay } from "node:timers/promises";
import type { RegistrationRecord } from "@gatewright/core/config";
import { getIdPrefix, identifyRecord, readRecord, type StoredRecord } from "../configurations/record.ts";
import { belongsToInstallation, type LiveConfiguration, PHASES } from "../configurations/webhook-configurations.ts";
import type { RegistrationTask } from "../registration/registrar.ts";
import { listExisting, readConfigurations } from "../registration/write-configurations.ts";

/** Anybody can send an unknown ID, so that causes at most one read in this time. */
const READ_INTERVAL_MS = 1_000;

type Task = Pick<RegistrationTask, "connection" | "settings" | "getRecord" | "log">;

/** The records that this replica has seen. It forgets none, because an API server can still use a replaced one. */
export class KnownRecords {
  readonly #task: Task;
  readonly #idPrefix: string;
  readonly #ownIds: readonly string[];
  readonly #records = new Map<string, RegistrationRecord>();
  #reading: Promise<void> | undefined;

  constructor(task: Task) {
    const { name } = task.settings;
    this.#task = task;
    this.#idPrefix = getIdPrefix(name);
    this.#ownIds = PHASES.map((phase) => identifyRecord(task.getRecord(phase), name).id);
  }

  /** Returns the record of a webhook configuration, unless that belongs to another installation. */
  read(live: LiveConfiguration): StoredRecord | undefined {
    return belongsToInstallation(live, this.#task.settings.installation) ? readRecord(live) : undefined;
  }

  add(live: LiveConfiguration): void {
    const record = this.read(live);
    if (record !== undefined) this.#records.set(record.id, record);
  }

  /** Implements `Registration.findRecord`. */
  async find(id: string): Promise<RegistrationRecord | "current" | undefined> {
    // Webhooks under a previous `registration.name` are never updated, and count as a registration without a record.
    if (this.#ownIds.includes(id) || !id.startsWith(this.#idPrefix)) return "current";
    // A call can arrive before the event of a watch, or after shutdown has ended the watches.
    if (!this.#records.has(id)) await (this.#reading ??= this.#read());
    return this.#records.get(id);
  }

  async #read(): Promise<void> {
    const { connection, settings, log } = this.#task;
    try {
      for (const live of listExisting(await readConfigurations(connection, settings.name))) this.add(live);
    } catch (err) {
      log.debug({ err }, "cannot read the webhook configurations");
    }
    void delay(READ_INTERVAL_MS, undefined, { ref: false }).then(() => (this.#reading = undefined));
  }
}
