#!/usr/bin/env python3
# SPDX-License-Identifier: BSL-1.0
"""Builds the documentation site with MkDocs and Doxygen. Fails if a link is broken, if a page names
code that does not exist or is missing from docs/README.md, or if the reference is incomplete.

Usage: scripts/site/build_site.py OUTPUT

The pages also link to source files and directories, which a code host can show but MkDocs cannot.
This script copies the pages and adds one for each such target.
"""
import json
import os
import posixpath
import re
import shutil
import subprocess
import sys
from pathlib import Path

sys.dont_write_bytecode = True  # keeps __pycache__ out of the source tree
sys.path.insert(0, str(Path(__file__).resolve().parents[1] / "checks"))
from check_layers import reachable, read_includes, without_definitions  # noqa: E402

ROOT = Path(__file__).resolve().parents[2]
CONTENTS = "docs/README.md"
# Its table must list each page of these.
LISTED_FOLDERS = ["docs", "docs/recipes", "docs/reference", "docs/contributing"]
PUBLIC_HEADER = re.compile(r"tfpp/(?:blocks/)?\w+\.hpp")
# Code comes first, so that brackets in it are not taken for links.
CODE_OR_LINK = re.compile(r"^```.*?^```|^ {4}[^\n]*|`[^`\n]*`|\]\((?!\w+:)([^)#\s]*)(#[^)\s]*)?\)", re.M | re.S)


def anchors(text):
    return {"#" + re.sub(r"[^\w\s-]", "", title).lower().replace(" ", "-")
            for title in re.findall(r"^#+ (.*)", text, re.M)}


class Pages:
    def __init__(self, folder):
        self.folder, self.errors = folder, []

    def write(self, path, text):
        page = self.folder / path.relative_to(ROOT)
        page.parent.mkdir(parents=True, exist_ok=True)
        page.write_text(text, encoding="utf-8")
        return path

    def page_for(self, target):
        """Returns the page that shows a file or directory, and writes it if it is not Markdown."""
        if target.suffix == ".md":
            return target
        if (target / "README.md").exists():
            return target / "README.md"
        if target.is_dir():
            body = "\n".join(sorted(each.name + "/" * each.is_dir() for each in target.iterdir())) + "\n"
        else:
            body = target.read_text(encoding="utf-8")
        language = "cpp" if target.suffix in (".cpp", ".hpp") else "text"
        return self.write(target.with_name(target.name + ".md"),
                          f"# `{target.relative_to(ROOT)}`\n\n````{language}\n{body}````\n")

    def link(self, source, match):
        if match[1] is None:
            return match[0]
        target, anchor = (source.parent / (match[1] or source.name)).resolve(), match[2] or ""
        if not target.exists() or (anchor and anchor not in anchors(target.read_text(encoding="utf-8"))):
            self.errors.append(f"{source.relative_to(ROOT)}: there is no {match[1]}{anchor}")
            return match[0]
        if source == ROOT / CONTENTS and target.suffix == ".hpp":
            # A code host shows the header. The site shows the API page of the class that it is named after.
            return f"](../api/classtfpp_1_1{target.stem.capitalize()}.html)"
        return f"]({os.path.relpath(self.page_for(target), source.parent)}{anchor})"

    def copy(self, source):
        # The highlighter knows HCL only under this name.
        text = source.read_text(encoding="utf-8").replace("```hcl\n", "```terraform\n")
        self.write(source, CODE_OR_LINK.sub(lambda match: self.link(source, match), text))


def linked_pages(text, folder="."):
    """Returns the pages that a text in `folder` links to, relative to the repository."""
    return [posixpath.normpath(f"{folder}/{page}") for page in re.findall(r"\]\(([\w./-]+\.md)", text)]


def navigation():
    """Returns MkDocs's `nav`: a tab for each part in the table of pages, and a section for each topic."""
    layers = dict.fromkeys(linked_pages((ROOT / "ARCHITECTURE.md").read_text(encoding="utf-8")))
    architecture = ["ARCHITECTURE.md", *(page for page in layers if page.startswith("docs/architecture/"))]
    unlisted = {page.relative_to(ROOT).as_posix() for folder in LISTED_FOLDERS
                for page in (ROOT / folder).glob("*.md")} - {CONTENTS}
    tab = ["README.md", CONTENTS]
    tabs = {"Home": tab}
    table = (ROOT / CONTENTS).read_text(encoding="utf-8")
    for part, topic, links in re.findall(r"^\| (.*?) ?\| (.*?) ?\| (\[.*)", table, re.M):
        pages = linked_pages(links, "docs")
        unlisted -= set(pages)
        entries = [{"Architecture": architecture} if page == architecture[0] else page for page in pages]
        # A row without a part continues the part above it.
        if part:
            tab = tabs[part] = []
        tab.extend([{topic: entries}] if topic else entries)
    if unlisted:
        sys.exit(f"{CONTENTS}: the table of pages lacks {', '.join(sorted(unlisted))}")
    tabs["Reference"].insert(2, "api.md")
    return [{part: entries} for part, entries in tabs.items()]


def link_guides(folder):
    """Turns each page that a doc comment names, such as `docs/plans.md`, into a link."""
    def link(match):
        if match[1] is None or not (ROOT / match[0]).exists():
            return match[0]
        return f'<a href="../{match[1]}.html">{match[0]}</a>'

    for page in folder.glob("*.html"):
        # Tags come first, so that a path in an attribute stays as it is.
        text = re.sub(r"<[^>]*>|\b(docs/[\w/-]+)\.md", link, page.read_text(encoding="utf-8"))
        page.write_text(text, encoding="utf-8")


def name_public_headers(folder):
    """Makes the reference name a public header for each class that a private header defines."""
    headers = without_definitions(read_includes(ROOT))
    reached = {name: reachable(headers, [name], lambda _: True)
               for name in headers if re.fullmatch(r"tfpp/\w+\.hpp", name)}

    def public(match):
        # The usual header comes first, then the layer's own, then the one that includes the least.
        candidates = ["tfpp/tfpp.hpp", f"tfpp/{match[2]}.hpp", *sorted(reached, key=lambda name: len(reached[name]))]
        header = next((name for name in candidates if match[1] in reached.get(name, [])), match[1])
        return f"#include &lt;{header}&gt;"

    for page in folder.glob("*.html"):
        text = page.read_text(encoding="utf-8")
        page.write_text(re.sub(r"#include &lt;(tfpp/(?:api|impl)/(\w+)/[\w/]+\.hpp)&gt;", public, text), encoding="utf-8")


def list_public_headers(page):
    """Replaces Doxygen's tree of all files, in `page`, with a list of the public headers."""
    before, tree, after = re.split(r'(?s)<div class="levels">(.*?)</table>', page.read_text(encoding="utf-8"))
    paths, rows = {}, []
    # A row's ID is the ID of its folder, followed by its own number.
    for folder, number, url, name, description in re.findall(
            r'<tr id="row_((?:\d+_)*)(\d+_)".*?href="([^"]*)"[^>]*>([^<]*)</a></td>(.*)</tr>', tree):
        path = paths[folder + number] = posixpath.join(paths.get(folder, ""), name)
        if PUBLIC_HEADER.fullmatch(path):
            rows.append(f'<tr><td class="entry"><a class="el" href="{url}">{path}</a></td>{description}</tr>\n')
    if not rows:
        sys.exit(f"{page}: found no public header in Doxygen's list of files")
    before = before.replace("all files", "the public headers")
    page.write_text(f'{before}<table class="directory">\n{"".join(rows)}</table>{after}', encoding="utf-8")


def unlink_source_locations(folder):
    """Removes the links from each parameter `where` to the unrelated function `tfpp::where`."""
    for page in folder.glob("*.html"):
        text = page.read_text(encoding="utf-8")
        page.write_text(re.sub(r"(source_location (?:&amp;)?)<a [^>]*>where</a>", r"\1where", text), encoding="utf-8")


def name_with_version():
    """Returns a name such as `tfpp 0.9` for the site's header. The README must start with the same one."""
    header = (ROOT / "include/tfpp/version.hpp").read_text(encoding="utf-8")
    major, minor = re.findall(r"^#define TFPP_VERSION_(?:MAJOR|MINOR) (\d+)$", header, re.M)
    name = f"tfpp {major}.{minor}"
    if f"\n{name} is " not in (ROOT / "README.md").read_text(encoding="utf-8"):
        sys.exit(f'README.md: the first sentence must start with "{name}", which is the version in version.hpp')
    return name


def main():
    if len(sys.argv) != 2:
        sys.exit(__doc__)
    output = Path(sys.argv[1]).resolve()
    pages = Pages(output / "pages")
    shutil.rmtree(pages.folder, ignore_errors=True)
    for source in [*ROOT.glob("*.md"), *ROOT.glob("examples/*.md"), *ROOT.glob("docs/**/*.md"),
                   ROOT / "include/tfpp/README.md"]:
        pages.copy(source)
    if pages.errors:
        sys.exit("\n".join(pages.errors))
    pages.write(ROOT / "api.md", "# API reference\n\n[The API reference](api/index.html) describes every public "
                "[class](api/annotated.html), [function](api/namespacetfpp.html) and [header](api/files.html).\n")
    settings = output / "mkdocs.yml"
    derived = {"INHERIT": str(ROOT / "docs/mkdocs.yml"), "site_name": name_with_version(), "nav": navigation()}
    settings.write_text(json.dumps(derived), encoding="utf-8")
    shutil.copy(ROOT / "docs/site.css", pages.folder)
    # Only the pages list inherited members with each class. The XML must show where they are declared.
    doxyfiles = {output / "xml.doxyfile": "GENERATE_HTML = NO",
                 output / "html.doxyfile": "GENERATE_XML = NO\nINLINE_INHERITED_MEMB = YES"}
    for path, lines in doxyfiles.items():
        path.write_text(f"@INCLUDE = docs/Doxyfile\n{lines}\n", encoding="utf-8")
    environment = {**os.environ, "TFPP_PAGES": str(pages.folder)}
    for command in (["scripts/checks/check_names.py"],
                    *(["doxygen", path] for path in doxyfiles),
                    ["scripts/checks/check_reference.py", output / "xml"],
                    ["mkdocs", "build", "--strict", "--config-file", settings, "--site-dir", output / "site"]):
        if subprocess.run(command, cwd=ROOT, env=environment, check=False).returncode != 0:
            sys.exit(f"{command[0]} failed")
    name_public_headers(output / "site/api")
    list_public_headers(output / "site/api/files.html")
    unlink_source_locations(output / "site/api")
    link_guides(output / "site/api")
    print(f"To read and search the site, run: python3 -m http.server --bind 127.0.0.1 --directory {output / 'site'}")


if __name__ == "__main__":
    main()
