"""Writes mdBook's sources to the directory in the argument. Run it from the root of the checkout.

The site has the pages in the manual's index, and everything that they link to. Source files and
directories become pages under source/, so that the site works without the repository.
"""

import html
import os
import re
import shutil
import subprocess
import sys
from dataclasses import dataclass, field
from pathlib import Path

INDEX = Path("docs/README.md")
IMAGES = {".png", ".svg"}
LINK = re.compile(r"\[([^]]+)]\((?![a-z]+:)([^)#\s]+)[^)]*\)")
DIAGRAM = re.compile(r"```mermaid\n(.*?)```", re.DOTALL)
# Code is matched so that it is skipped.
CODE_OR_TARGET = re.compile(
    r"^ *(?P<fence>```+).*?^ *(?P=fence)|(?P<ticks>`+)[^\n]*?(?P=ticks)"
    r"|(?<=]\()(?![a-z]+:)(?P<target>[^)#\s]+)",
    re.MULTILINE | re.DOTALL,
)


@dataclass
class Entry:
    """A line of the navigation: a page, or a group if it has no file."""

    title: str
    file: Path | None = None
    children: list["Entry"] = field(default_factory=list)

    def walk(self, depth=0):
        for child in self.children:
            yield depth, child
            yield from child.walk(depth + 1)


def read(file):
    return file.read_text(encoding="utf-8")


def title(page):
    return read(page).partition("\n")[0].lstrip("# ")


def resolve(page, target):
    file = Path(os.path.normpath(page.parent / target))
    if not file.exists() or not file.resolve().is_relative_to(Path.cwd()):
        sys.exit(f"{page}: links to {target}, which is not in the checkout")
    return file / "README.md" if (file / "README.md").exists() else file


def site_path(file):
    if file.name == "README.md":
        return file.with_name("index.md")
    if file.suffix == ".md" or file.suffix in IMAGES:
        return file
    # Web servers often refuse hidden directories.
    return Path("source", f"{str(file).lstrip('.')}.md")


def navigation():
    """Follows the index: a heading is a group, and a table's first column lists its pages."""
    root = Entry("", children=[Entry("Overview", Path("README.md")), Entry("Contents", INDEX)])
    lines = read(INDEX).splitlines()
    cells = [line.split("|")[1] for line in lines if line.startswith("|")]
    placed = {resolve(INDEX, target) for cell in cells for _, target in LINK.findall(cell)}
    placed.add(Path("README.md"))
    groups = [root]
    for line in lines:
        if heading := re.match(r"#(#+) (.*)", line):
            groups[len(heading[1]) :] = [Entry(heading[2])]
            groups[-2].children.append(groups[-1])
        elif line.startswith("|"):
            for text, target in LINK.findall(line.split("|")[1]):
                file = resolve(INDEX, target)
                if all(entry.file != file for _, entry in root.walk()):
                    groups[-1].children.append(Entry(text, file))
        else:
            for _, target in LINK.findall(line):
                if (file := resolve(INDEX, target)) not in placed:
                    placed.add(file)
                    groups[-1].children.append(Entry(title(file), file))
    if (changelog := Path("CHANGELOG.md")) not in placed:
        root.children.append(Entry("Changelog", changelog))
    return root


def diagram(match):
    """Puts a diagram's source in an attribute, which search results don't quote."""
    source = html.escape(match[1]).replace("\n", "&#10;")
    return f'<div class="mermaid" data-source="{source}"></div>\n'


def markdown(file):
    if file.suffix == ".md":
        return DIAGRAM.sub(diagram, read(file))
    if file.is_dir():
        names = subprocess.check_output(["git", "ls-files"], cwd=file, text=True).splitlines()
        return f"# `{file}`\n\n" + "".join(f"- [`{name}`]({file.name}/{name})\n" for name in names)
    fence = "`" * 8
    return f"# `{file}`\n\n{fence}{file.suffix[1:]}\n{read(file).rstrip()}\n{fence}\n"


def copy(file, out):
    """Writes a file to its place in the site, and returns the files that it links to."""
    linked = set()

    def relink(match):
        if not match["target"]:
            return match[0]
        target = resolve(file, match["target"])
        linked.add(target)
        return os.path.relpath(site_path(target), site_path(file).parent)

    destination = out / site_path(file)
    destination.parent.mkdir(parents=True, exist_ok=True)
    if file.suffix in IMAGES:
        shutil.copyfile(file, destination)
    else:
        destination.write_text(CODE_OR_TARGET.sub(relink, markdown(file)), encoding="utf-8")
    return linked


def main(out):
    root = navigation()
    listed = {entry.file: entry for _, entry in root.walk() if entry.file}
    found, copied = set(listed), set()
    while pending := found - copied:
        for file in pending:
            found |= copy(file, out)
        copied |= pending

    # mdBook renders only what the navigation lists.
    others, sources = Entry("Other pages"), Entry("Source files")
    root.children += [others, sources]
    for file in sorted(found - listed.keys()):
        if file.suffix == ".md":
            parent = listed.get(file.with_name("README.md"), others) if file.parent.name else others
            parent.children.append(Entry(title(file), file))
        elif file.suffix not in IMAGES:
            sources.children.append(Entry(f"`{file}`", file))

    with open(out / "SUMMARY.md", "w", encoding="utf-8") as summary:
        for depth, entry in root.walk():
            target = site_path(entry.file) if entry.file else ""
            print(f"{'  ' * depth}- [{entry.title}]({target})", file=summary)


if __name__ == "__main__":
    main(Path(sys.argv[1]))
