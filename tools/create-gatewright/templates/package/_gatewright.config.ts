// For npm run dev. This file is not part of the package.
import { defineConfig } from "@gatewright/server";
import requireTeam from "./plugins/require-team.ts";

export default defineConfig({
  cluster: {},
  webhooks: {
    "policies.example.com": { plugins: [requireTeam()] },
  },
});
