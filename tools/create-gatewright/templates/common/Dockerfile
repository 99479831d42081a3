FROM node:26-trixie-slim AS build
WORKDIR /build
COPY . .
# Keep only importable files and three whole directories, so that stray keys and kubeconfigs stay out of the image.
RUN find . -type f ! -path './plugins/*' ! -path './src/*' ! -path './vendor/*' \
  ! -name '*.[jt]s' ! -name '*.[cm][jt]s' ! -name '*.json' ! -name '*.wasm' ! -name '*.node' -delete
# Credentials are often JSON, so keep such a file only if npm needs it, or the code names it.
RUN find . -type f -name '*.json' ! -path './plugins/*' ! -path './src/*' ! -path './vendor/*' \
  ! -name 'package*.json' ! -name npm-shrinkwrap.json \
  ! -exec sh -c 'grep -rqF --include="*[jt]s" -- "${1##*/}" .' sh {} \; -delete
RUN npm ci --omit=dev

FROM gcr.io/distroless/nodejs26-debian13:nonroot
WORKDIR /app
COPY --from=build --chown=0:0 /build ./
ENV NODE_ENV=production
# The root file system is read-only, and some libraries write temporary files.
ENV TMPDIR=/dev/shm
USER 65532:65532
EXPOSE 8443 9090
# Serves gatewright.config.ts. To use a custom entry point, replace the last line with:
#   ENTRYPOINT ["/nodejs/bin/node", "main.ts"]
ENTRYPOINT ["/nodejs/bin/node", "/app/node_modules/@gatewright/server/dist/main.js"]
