import { defineConfig } from "@gatewright/server";
import conversion from "./src/conversion.ts";
import defaults from "./src/defaults.ts";
import validation from "./src/validation.ts";

export default defineConfig({
  webhooks: { "backupplans.backup.example.com": { plugins: [defaults(), validation()] } },
  conversions: [conversion],
  deployment: { name: "backup-webhooks", namespace: "backup-webhooks-system" },
});
