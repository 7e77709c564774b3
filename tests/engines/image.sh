# Builds the real Dockerfile and saves its two images in build/engines for the other engine tests.
# The base image is made from Debian's packages, so no container registry is needed.
# shellcheck source=tests/container/engine.sh
. "$ORRERY_ROOT/tests/container/engine.sh"
# shellcheck source=scripts/launcher/sources.sh
. "$ORRERY_ROOT/scripts/launcher/sources.sh"
isolate
need_tools micromamba mmdebstrap slirp4netns

# The options for dpkg are those of Debian's own slim image.
# Behind a proxy or a mirror, npm needs the same certificates and registry as it does on this machine.
make_base_image() {
    local archive
    archive=$(debian_archive) || return
    with_machine_network mmdebstrap --quiet --variant=minbase --dpkgopt=force-unsafe-io --dpkgopt='path-exclude=/usr/share/doc/*' \
        --dpkgopt='path-include=/usr/share/doc/*/copyright' bookworm "$scratch/base" "$archive" || return
    cp /etc/ssl/certs/ca-certificates.crt "$scratch/base/etc/npm-certificates.crt"
    tar -C "$scratch/base" -c . | docker import -c 'ENV PATH=/usr/sbin:/usr/bin:/sbin:/bin' \
        -c 'ENV NODE_EXTRA_CA_CERTS=/etc/npm-certificates.crt' -c "ENV npm_config_registry=$(npm config get registry)" \
        - debian:12-slim
}

# Stands in for micromamba's official image, which is also Debian with that one program.
make_micromamba_image() {
    cp "$(type -P micromamba)" "$scratch/base/usr/bin/" &&
        install -D /etc/ssl/certs/ca-certificates.crt -t "$scratch/base/etc/ssl/certs" &&
        tar -C "$scratch/base" -c . | docker import -c 'ENV PATH=/usr/bin MAMBA_ROOT_PREFIX=/opt/conda' \
            - "$(grep -o 'mambaorg/micromamba:[^ ]*' "$ORRERY_ROOT/Dockerfile")"
}

has_default_route() {
    ip route | grep '^default'
}

# The build downloads packages. slirp4netns carries its connections without changing the machine's network.
with_machine_network slirp4netns --configure --disable-host-loopback --netns-type=path /proc/$$/ns/net tap0 >/dev/null 2>&1 &
require "the private network can reach the package archives" wait_for "a route" has_default_route
docker_settings='{"dns": ["10.0.2.3"]}' docker_start builder
require "a Debian 12 base image is made" make_base_image
require "the Dockerfile builds" docker-compose -f "$ORRERY_ROOT/docker-compose.yml" build
require "the image is saved" docker save -o "$scratch/build/engines/image.tar" orrery
require "a micromamba image is made" make_micromamba_image
require "the course image builds" docker build --target course -t orrery-course "$ORRERY_ROOT"
require "the course image is saved" docker save -o "$scratch/build/engines/course.tar" orrery-course
