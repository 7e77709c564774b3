# This workflow passes actionlint, but it has not run on GitHub. CONTRIBUTING.md has the release steps.
name: CI
on:
  push:
    branches: [main]
    tags: ["v*"]
  pull_request:
permissions:
  contents: read

jobs:
  test:
    runs-on: ubuntu-24.04
    timeout-minutes: 120
    container:
      image: debian:${{ matrix.debian }}
      options: --init --privileged --shm-size 2g # Some tests create namespaces and start a Docker engine.
    strategy:
      fail-fast: false
      matrix:
        include:
          - { debian: 12, suite: default }
          - { debian: 12, suite: extended }
          - { debian: 13, suite: default }
    steps:
      - run: apt-get update -q && apt-get install -q -y git ca-certificates procps
      - uses: actions/checkout@v5
      - run: .ci/run ${{ matrix.suite }}
      - name: Test the launchers and debuggers with newer runtimes
        if: matrix.debian == 13
        run: ORRERY_WERROR=ON ./orrery test sim/programs/launchers sim/programs/debuggers --yes
      - uses: actions/upload-artifact@v6
        if: ${{ !cancelled() }}
        with:
          name: tests-debian-${{ matrix.debian }}-${{ matrix.suite }}
          path: |
            build/tests.log
            build/artefacts

  packages:
    if: startsWith(github.ref, 'refs/tags/v')
    needs: test
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    container: debian:12
    steps:
      - run: apt-get update -q && apt-get install -q -y git ca-certificates curl
      - uses: actions/checkout@v5
      - name: Check that the tag matches the version
        run: |
          git config --global --add safe.directory "$PWD" # Otherwise, the build cannot read the commit.
          ./orrery --yes --version | grep -F "orrery ${GITHUB_REF_NAME#v} ("
      - name: Build the packages and the site
        env:
          VITE_ORRERY_SOURCE: ${{ github.server_url }}/${{ github.repository }}
        run: |
          ./orrery package x86-64 --yes
          ./orrery package arm64 --yes
          ./orrery model install # The site includes the model if it is installed.
          ./orrery site build/orrery-site --yes
          tar -C build -czf "build/packages/orrery-${GITHUB_REF_NAME#v}-site.tar.gz" orrery-site
      - uses: actions/upload-artifact@v6
        with:
          name: release
          path: build/packages
      - uses: actions/upload-pages-artifact@v5
        with:
          path: build/orrery-site

  images:
    needs: packages
    strategy:
      matrix:
        include:
          - { architecture: amd64, runner: ubuntu-24.04 }
          - { architecture: arm64, runner: ubuntu-24.04-arm }
    runs-on: ${{ matrix.runner }}
    timeout-minutes: 60
    permissions:
      contents: read
      packages: write
    steps:
      - uses: actions/checkout@v5
      - name: Build, try and push the images
        env:
          GH_TOKEN: ${{ github.token }}
        run: |
          docker login ghcr.io --username "$GITHUB_ACTOR" --password-stdin <<<"$GH_TOKEN"
          for target in cluster course; do
            image="ghcr.io/${GITHUB_REPOSITORY,,}-$target:${GITHUB_REF_NAME#v}-${{ matrix.architecture }}"
            docker build --target "$target" --tag "$image" .
            docker run --rm --entrypoint orrery "$image" run wal --sim --headless
            docker push "$image"
          done

  release:
    needs: images
    runs-on: ubuntu-24.04
    timeout-minutes: 15
    permissions:
      contents: write
      packages: write
    env:
      GH_TOKEN: ${{ github.token }}
    steps:
      - uses: actions/checkout@v5
      - uses: actions/download-artifact@v7
        with:
          name: release
          path: release
      - name: Publish each image under one name for both architectures
        run: |
          docker login ghcr.io --username "$GITHUB_ACTOR" --password-stdin <<<"$GH_TOKEN"
          for target in cluster course; do
            image="ghcr.io/${GITHUB_REPOSITORY,,}-$target:${GITHUB_REF_NAME#v}"
            docker buildx imagetools create --tag "$image" "$image-amd64" "$image-arm64"
          done
      - name: Publish the release files
        working-directory: release
        run: |
          image="ghcr.io/${GITHUB_REPOSITORY,,}-course:${GITHUB_REF_NAME#v}"
          sed "s|image: orrery-course|image: $image|" ../deploy/course/compose.yaml >compose.yaml
          jq --arg image "$image" 'del(.build) | .image = $image' ../.devcontainer/devcontainer.json >devcontainer.json
          sha256sum orrery* compose.yaml devcontainer.json >SHA256SUMS
          gh release create "$GITHUB_REF_NAME" --verify-tag --generate-notes ./*

  site:
    needs: release
    runs-on: ubuntu-24.04
    timeout-minutes: 15
    permissions:
      pages: write
      id-token: write
    environment:
      name: github-pages
      url: ${{ steps.pages.outputs.page_url }}
    steps:
      - id: pages
        uses: actions/deploy-pages@v5
