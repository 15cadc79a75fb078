"""Checks a built site: links and anchors resolve, and no page loads a file from outside."""

import os
import sys
from html.parser import HTMLParser
from pathlib import Path
from urllib.parse import unquote, urlsplit


class Page(HTMLParser):
    def __init__(self, file):
        super().__init__()
        self.anchors = set()
        self.links = set()
        self.feed(file.read_text(encoding="utf-8"))

    def handle_starttag(self, tag, attrs):
        for name, value in attrs:
            if name == "id":
                self.anchors.add(value)
            elif name in ("href", "src"):
                self.links.add((tag, value))


def problems(site, pages):
    files = {file for file in site.rglob("*") if file.is_file()}
    for file, page in pages.items():
        for tag, link in sorted(page.links):
            url = urlsplit(link)
            target = Path(os.path.normpath(file.parent / unquote(url.path))) if url.path else file
            if url.scheme or url.netloc:
                if tag != "a":
                    yield file, f"loads {link} from outside the site"
            elif target not in files:
                yield file, f"links to a missing file: {link}"
            elif url.fragment and target in pages:
                if unquote(url.fragment) not in pages[target].anchors:
                    yield file, f"links to a missing heading: {link}"


def main(site):
    pages = {file: Page(file) for file in sorted(site.rglob("*.html"))}
    if not pages:
        sys.exit(f"{site} has no pages")
    if found := [f"{file.relative_to(site)}: {text}" for file, text in problems(site, pages)]:
        sys.exit("\n".join(found))
    print(f"The links of {len(pages)} pages resolve.")


if __name__ == "__main__":
    main(Path(sys.argv[1]).resolve())
