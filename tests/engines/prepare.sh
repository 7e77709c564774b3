# Provides the programs and the image that the engine tests need. Both are kept in build/engines.
# shellcheck source=tests/container/engine.sh
. "$ORRERY_ROOT/tests/container/engine.sh"

tools=$ORRERY_BUILD/engines/tools
export PATH=$tools/bin:$PATH

# Debian 12 has neither Kubernetes nor Compose v2.
install_tools() {
    [ ! -e "$tools/complete" ] || return 0
    need_tools micromamba
    rm -rf "$tools"
    require "Kubernetes and Compose v2 are installed" micromamba create -q -y -p "$tools" --override-channels -c conda-forge \
        kubernetes-{server,node,client}=1.34 etcd coredns 'docker-compose>=2'
    touch "$tools/complete"
}

# Covers the files that .dockerignore lets into the build.
source_digest() {
    tar -C "$ORRERY_ROOT" -c --sort=name --mtime=@0 --owner=0 --group=0 --exclude-from=<(sed -e 's|^\*\*/||;t' -e 's|^|./|' \
        "$ORRERY_ROOT/.dockerignore") . | sha256sum
}

# Sets `image` to an archive of the Dockerfile's image. ORRERY_IMAGE_ARCHIVE names another one to test.
build_image() {
    local digest
    image=${ORRERY_IMAGE_ARCHIVE:-$ORRERY_BUILD/engines/image.tar}
    [ -z "${ORRERY_IMAGE_ARCHIVE-}${ORRERY_SCRATCH-}" ] || return 0
    digest=$(source_digest)
    if [ -e "$image" ] && [ "$digest" = "$(cat "$image.sources" 2>/dev/null)" ]; then return; fi
    rm -f "$image" "$image.sources"
    bash "$ORRERY_ROOT/tests/engines/image.sh" || exit
    [ -e "$image" ] || exit 0 # The build was skipped, and it has said why.
    echo "$digest" >"$image.sources"
}

[ "$(id -u)" = 0 ] || skip_all "only root can start an engine in private namespaces"
install_tools
