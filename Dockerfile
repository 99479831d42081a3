# The server, with every plugin of this repository:
#
#     docker build -t registry.example.com/gatewright:0.1.0 .
#
# docs/deploying.md says what is in it, and how to build one with plugins of your own.

# Nothing that is built depends on the platform: one build serves all of them.
FROM --platform=$BUILDPLATFORM node:24-trixie-slim@sha256:0820eaa85e07d0490446dd01d14707e17e6108a36988cf374899cd057eb3812d AS build
WORKDIR /build
COPY . .
# The root has the compiler.
RUN npx -y pnpm@12.21.0 install --frozen-lockfile --filter gatewright-workspace --filter '@gatewright/image...'
RUN npx tsc -b packages/image && node packages/inspector/build.ts
RUN node packages/image/build.ts /app

# No shell, no package manager: Node, its libraries, certificates of public authorities, and a user "nonroot".
FROM gcr.io/distroless/nodejs24-debian13:nonroot@sha256:6abfcb367ebc291572c774c1592a986be2ab26a2486f73093401327495a5962a
WORKDIR /app
# Owned by root: the server runs as somebody else, and cannot change itself.
COPY --from=build --chown=0:0 /app/node_modules ./node_modules
COPY --from=build --chown=0:0 /build/LICENSE ./LICENSE
ENV NODE_ENV=production
# The root file system is read-only, and Sigstore's client downloads into temporary files.
ENV TMPDIR=/dev/shm
# By number, or a kubelet could not tell that it is not root.
USER 65532:65532
EXPOSE 8443 9090
ENTRYPOINT ["/nodejs/bin/node", "/app/node_modules/@gatewright/server/dist/main.js"]
CMD ["--config", "/etc/gatewright/config/gatewright.yaml"]
