import { configureGlobal } from "fast-check";

// Property tests get the same inputs in every run, so that only a change can make one fail. Edit the seed to try others.
configureGlobal({ seed: 1 });
