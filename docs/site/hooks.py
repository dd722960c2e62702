"""Adapts the manual, which is written for a forge, to MkDocs."""

import logging
import os
import re
from pathlib import Path

from mkdocs.structure.files import File

log = logging.getLogger("mkdocs.hooks")

DOCS = Path(__file__).resolve().parents[1]
ROOT = DOCS.parent

# Code matches first, so that a link inside it stays as it is.
CODE = r"(?ms:^[ >]*(?P<fence>`{3,}).*?^[ >]*(?P=fence)$)|`[^`\n]*`"
LINK = re.compile(CODE + r"|\[(?P<text>[^\[\]\n]+)\]\((?P<path>[^)#:\s]+)(?P<anchor>#[^)]*)?\)")
ALERT = re.compile(r"^([> ]+)\[!(\w+)\]\n(.*)", re.MULTILINE)
HEADING = re.compile(r"##(?P<level>#*) (?P<title>.+)")
LIST_MARKER = re.compile(r"(\d+\.|-) ")


def index():
    """Returns the headings above each page of docs/README.md, its title and its file."""
    pages, headings = [], []
    for line in (DOCS / "README.md").read_text(encoding="utf-8").splitlines():
        if heading := HEADING.match(line):
            headings = headings[: len(heading["level"])] + [heading["title"]]
        elif LIST_MARKER.match(line):
            link = LINK.search(line)
            pages.append((headings, link["text"], (DOCS / link["path"]).resolve()))
    return pages


def site_path(file):
    if file.is_relative_to(DOCS):
        return file.relative_to(DOCS).as_posix()
    return "project/" + file.relative_to(ROOT).as_posix()


def on_config(config):
    config.nav = [{"Home": "README.md"}]
    for headings, title, file in index():
        section = config.nav
        for heading in headings:
            if not section or heading not in section[-1]:
                section.append({heading: []})
            section = section[-1][heading]
        section.append({title: site_path(file)})


def on_files(files, config):
    """Adds the pages of the index that are outside docs/, such as the changelog."""
    for _, _, file in index():
        if not file.is_relative_to(DOCS):
            files.append(File.generated(config, site_path(file), abs_src_path=str(file)))


def on_page_markdown(markdown, page, config, files):
    def relink(link):
        if not link["path"]:
            return link[0]
        text, anchor = link["text"], link["anchor"] or ""
        target = (Path(page.file.abs_src_path).parent / link["path"]).resolve()
        if not target.exists() or not target.is_relative_to(ROOT):
            log.warning("%s links to %s, which is not in the repository", page.file.src_uri, link["path"])
            return link[0]
        if files.get_file_from_path(site_path(target)):
            return f"[{text}]({os.path.relpath(site_path(target), Path(page.file.src_uri).parent)}{anchor})"
        source = target.relative_to(ROOT).as_posix()
        if config.extra["source_url"]:
            return f"[{text}]({config.extra['source_url']}/{source}{anchor})"
        return text if source in text else f"{text} (`{source}`)"

    markdown = ALERT.sub(r"\1**\2**\n\3\n\1", markdown)
    return "\n".join(indent_lists(LINK.sub(relink, markdown).splitlines()))


def on_page_content(html, page, config, files):
    """A forge needs a pipe escaped in a table's code, where Python-Markdown would show the backslash."""
    return re.sub(r"<td.*</td>", lambda cell: cell[0].replace("\\|", "|"), html)


def indent_lists(lines):
    """Python-Markdown needs an item's blocks indented by four spaces, and a blank line after them."""
    width, fenced, continued = 0, False, False
    for line in lines:
        if width and line.startswith(" " * width):
            continued = True
            line = "    " + line[width:]
        elif line:
            if continued:
                yield ""
            fenced ^= line.startswith("```")
            marker = None if fenced else LIST_MARKER.match(line)
            width, continued = marker.end() if marker else 0, False
        yield line
