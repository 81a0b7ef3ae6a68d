# SPDX-License-Identifier: BSL-1.0
# The documentation site. `./dev docs` builds it; scripts/site/build_site.py prepares the pages,
# and adds the site's name and the navigation, which comes from the table of pages in docs/README.md.
docs_dir: !ENV TFPP_PAGES
use_directory_urls: false
theme:
  name: material
  font: false
  features: [navigation.tabs, navigation.sections]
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
