# The tools and libraries that build Orrery and its tests, for systems whose own packages are too old or cannot
# be installed. See docs/install.md.
name: orrery
channels: [conda-forge, nodefaults]
dependencies:
  - binutils
  - c-compiler
  - cmake
  - cmocka
  - libhiredis
  - libprotobuf
  - libsodium
  - libutf8proc
  - libuv
  - libwebsockets
  - libzip
  - lz4-c
  - ncurses
  - ninja
  - nodejs
  - pkg-config
  - protobuf-c
  - snappy
  - yajl
  - yaml
  - zlib
  - zstd
