# Everything that building Orrery needs, for users who cannot install system packages. See docs/install.md.
name: orrery
channels: [conda-forge, nodefaults]
dependencies:
  - c-compiler
  - cmake>=3.25
  - libprotobuf
  - libsodium
  - libutf8proc
  - libuv>=1.44
  - libwebsockets
  - libzip
  - lz4-c
  - ncurses
  - ninja
  - nodejs>=18
  - pkg-config
  - protobuf-c
  - snappy
  - yajl
  - yaml
  - zlib
  - zstd
