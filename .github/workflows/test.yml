# SPDX-License-Identifier: BSL-1.0
# Runs the README's two commands and the check of formatting. actionlint accepts it; it has not run on a host.
name: test

on:
  pull_request:
  push:
    branches: [main]

permissions:
  contents: read

jobs:
  gcc:
    runs-on: ubuntu-24.04
    container: gcc:16
    timeout-minutes: 60
    steps:
      - run: apt-get update && apt-get install -y --no-install-recommends pipx
      - run: PIPX_BIN_DIR=/usr/local/bin pipx install 'cmake>=4.4'
      - uses: actions/checkout@v7
      - run: git config --global --add safe.directory "$GITHUB_WORKSPACE"
      - run: ./dev format --check
      - run: ./dev demo
      - run: ./dev test
