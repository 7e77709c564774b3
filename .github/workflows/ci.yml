# This workflow passes actionlint, but it has not run on GitHub. CONTRIBUTING.md has the release steps.
name: CI
on: [push, pull_request]
permissions:
  contents: read

jobs:
  test:
    runs-on: ubuntu-24.04
    timeout-minutes: 120
    container:
      image: debian:12
      options: --init --privileged --shm-size 2g # Some tests create namespaces and start a Docker engine.
    strategy:
      fail-fast: false
      matrix:
        suite: [default, extended]
    steps:
      - run: apt-get update -q && apt-get install -q -y git ca-certificates procps
      - uses: actions/checkout@v5
      - run: .ci/run ${{ matrix.suite }}
      - uses: actions/upload-artifact@v4
        if: ${{ !cancelled() }}
        with:
          name: tests-${{ matrix.suite }}
          path: build/tests-*.log

  release:
    if: startsWith(github.ref, 'refs/tags/v')
    needs: test
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    container: debian:12
    steps:
      - run: apt-get update -q && apt-get install -q -y git ca-certificates
      - uses: actions/checkout@v5
      - name: Check that the tag matches the version
        run: |
          git config --global --add safe.directory "$PWD" # Otherwise, the build cannot read the commit.
          ./orrery --yes --version | grep -F "orrery ${GITHUB_REF_NAME#v} ("
      - name: Build the packages and the site
        run: |
          ./orrery package x86-64 --yes
          ./orrery package arm64 --yes
          ./orrery site build/orrery-site --yes
          tar -C build -czf "build/packages/orrery-${GITHUB_REF_NAME#v}-site.tar.gz" orrery-site
          cd build/packages && sha256sum orrery* >SHA256SUMS
      - uses: actions/upload-artifact@v4
        with:
          name: release
          path: build/packages
