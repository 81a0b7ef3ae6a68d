# SPDX-License-Identifier: BSL-1.0
# The documentation site. `./dev docs` builds it; tools/build_site.py prepares the pages.
site_name: tfpp
docs_dir: !ENV TFPP_PAGES
use_directory_urls: false
theme:
  name: material
  font: false
  features: [navigation.tabs]
  palette:
    - media: "(prefers-color-scheme: light)"
      scheme: default
      toggle: {icon: material/weather-night, name: Switch to dark mode}
    - media: "(prefers-color-scheme: dark)"
      scheme: slate
      primary: blue
      toggle: {icon: material/weather-sunny, name: Switch to light mode}
extra_css: [site.css]
markdown_extensions: [pymdownx.highlight, pymdownx.superfences, toc: {permalink: true}]
nav:
  - Home: README.md
  - Start: [docs/start.md, docs/installing.md, examples/README.md, docs/playground.md]
  - Guides:
      - docs/values.md
      - docs/expressions.md
      - docs/loops.md
      - docs/documents.md
      - docs/modules.md
      - docs/environments.md
      - docs/projects.md
      - docs/components.md
      - docs/refactoring.md
      - docs/settings.md
      - docs/structs.md
      - docs/typed-classes.md
      - docs/schemas.md
      - docs/editing.md
      - docs/native-syntax.md
      - docs/converting.md
      - docs/checking.md
      - docs/unit-tests.md
      - docs/plans.md
      - docs/running-terraform.md
      - docs/terraform-tests.md
      - docs/streaming.md
      - docs/versions.md
  - Coming from: [docs/coming-from-cdktf-and-pulumi.md, docs/coming-from-templates.md]
  - Reference:
      - api.md
      - docs/headers.md
      - docs/json-syntax.md
      - docs/rules/README.md
      - docs/command-line.md
      - docs/compatibility.md
      - docs/naming.md
      - docs/limits.md
      - docs/performance.md
      - CHANGELOG.md
  - Inside:
      - ARCHITECTURE.md
      - docs/architecture/base.md
      - docs/architecture/language.md
      - docs/architecture/document.md
      - docs/architecture/meaning.md
      - docs/architecture/files.md
      - docs/architecture/check.md
      - docs/architecture/project.md
      - docs/architecture/tests.md
      - docs/test-data.md
      - CONTRIBUTING.md
      - docs/style.md
      - SECURITY.md
