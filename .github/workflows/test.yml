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
  debian:
    runs-on: ubuntu-24.04
    container: debian:12
    timeout-minutes: 60
    steps:
      # Without Git, the checkout would be no repository.
      - run: apt-get update && apt-get install -y --no-install-recommends ca-certificates git
      - uses: actions/checkout@v6
      - run: git config --global --add safe.directory "$GITHUB_WORKSPACE"
      - run: ./dev format --check
      - run: ./dev demo
      - run: ./dev test
