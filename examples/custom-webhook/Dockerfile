FROM node:26-trixie-slim AS build
WORKDIR /build
COPY . .
RUN npm ci
RUN npm run build
RUN npm prune --omit=dev

FROM gcr.io/distroless/nodejs26-debian13:nonroot
WORKDIR /app
COPY --from=build --chown=0:0 /build/package.json package.json
COPY --from=build --chown=0:0 /build/node_modules node_modules
COPY --from=build --chown=0:0 /build/dist dist
ENV NODE_ENV=production
# The root file system is read-only, and some libraries write temporary files.
ENV TMPDIR=/dev/shm
USER 65532:65532
EXPOSE 8443 9090
ENTRYPOINT ["/nodejs/bin/node", "--enable-source-maps", "dist/main.js"]
