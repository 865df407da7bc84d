name: CI
on: [push, pull_request]
permissions:
  contents: read

jobs:
  checks:
    runs-on: ubuntu-24.04
    timeout-minutes: 45
    container:
      image: swift:6.3.1-jammy
      options: --init
    steps:
      - run: apt-get update && apt-get install -y make
      - uses: actions/checkout@v5
      # The linters that Ubuntu lacks come from conda-forge.
      - uses: mamba-org/setup-micromamba@v3
        with:
          micromamba-binary-path: /usr/local/bin/micromamba
          init-shell: none
      - run: make lint
      - run: make check-client

  ubuntu:
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    container:
      image: swift:6.3.1-jammy
      options: --init
    steps:
      - uses: actions/checkout@v5
      - run: apt-get update && apt-get install -y make
      - run: sh .ci/pin-dependencies
      - run: make test

  macos:
    runs-on: macos-26
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@v5
      - run: make test

  release:
    if: github.ref_type == 'tag'
    needs: [checks, ubuntu]
    runs-on: ubuntu-24.04
    timeout-minutes: 45
    permissions:
      contents: write
    steps:
      - uses: actions/checkout@v5
      - run: sh .ci/check-tag "$GITHUB_REF_NAME"
      # The image sets the newest glibc that the archive can need: 2.35.
      - run: >
          docker run --rm -v "$PWD:/pbftscope" -w /pbftscope swift:6.3.1-jammy sh -ec
          'git config --global safe.directory /pbftscope; apt-get update; apt-get install -y make;
          sh .ci/pin-dependencies; make dist'
      # gh uploads the files before it publishes the release, which may be immutable from then on.
      - env:
          GH_TOKEN: ${{ github.token }}
        run: gh release create "$GITHUB_REF_NAME" .build/package/*.tar.gz .build/package/*.deb --verify-tag --notes ''
