"""Where pip's packages come from: the lab's bundle, stand-ins that are made here, and the package index.

Each gets an address below PREFIX. Nothing connects to it: `read` answers.
"""

import functools
import io
import json
import re
import zipfile

from pip._internal.exceptions import InstallationError
from pip._internal.models.index import PyPI
from pip._internal.models.link import Link

from .. import host
from ..hints import server_text
from ..imports import WHEELS, bundled_wheels
from . import compiling, known

# pip shows only the name of a file from this host.
PREFIX = f"https://{PyPI.file_storage_domain}/drydock/"
_bundle = functools.cache(bundled_wheels)
_LINUX_WHEEL = re.compile(r"(?P<release>[^-]+-[^-]+)-(?:cp3\d+|py3)-[^-]+-manylinux.*x86_64\.whl")


def bundled_links(project: str) -> list[Link]:
    return [_link("bundle", project, file) for file in _bundle() if file["project"] == project]


def stand_in_link(project: str, version: str) -> Link:
    return Link(f"{PREFIX}stand-in/{project}/{version}/{project.replace('-', '_')}-{version}-py3-none-any.whl")


@functools.cache
def index_links(project: str, for_any_platform: bool) -> list[Link]:
    """By default only the files that may run here. A project can have ten thousand others, which pip is slow to rule out."""
    files = [file for file in listing(project) if for_any_platform or _may_run(project, file["name"])]
    return list({link.filename: link for link in (_link("index", project, file) for file in files)}.values())


def _may_run(project: str, name: str) -> bool:
    if not name.endswith(".whl"):
        return not _is_native(project)  # nothing here compiles C
    return name.endswith(("-any.whl", "wasm32.whl")) or project in known.OPTIONAL_NATIVE and "manylinux" in name


@functools.cache
def _is_native(project: str) -> bool:
    names = (file["name"] for file in listing(project))
    return project in known.INSTEAD or any(name.endswith(".whl") and not name.endswith("-any.whl") for name in names)


def read(url: str) -> bytes:
    source, project, name, _ = url.removeprefix(PREFIX).split("/")
    if source == "stand-in":
        compiling.require_tools(project)
        return _make_stand_in(project, name)
    if source == "bundle":
        with open(f"{WHEELS}/{name}", "rb") as file:
            return file.read()
    return _or_raise(project, host.js.fetchFile(project, name)).to_bytes()


def _link(source: str, project: str, file: dict) -> Link:
    match = _LINUX_WHEEL.fullmatch(file["name"]) if project in known.OPTIONAL_NATIVE else None
    shown = f"{match['release']}-py3-none-any.whl" if match else file["name"]
    return Link(
        f"{PREFIX}{source}/{project}/{file['name']}/{shown}",
        requires_python=file.get("requiresPython"),
        yanked_reason="" if file.get("isYanked") else None,
        hashes={"sha256": file["sha256"]} if file.get("sha256") else None,
    )


@functools.cache
def listing(project: str) -> list[dict]:
    return _or_raise(project, json.loads(host.js.listProject(project)))


def _or_raise[T](project: str, result: T | str) -> T:
    if isinstance(result, str):
        offline = ", ".join(f"{file['project']} {file['name'].split('-')[1]}" for file in _bundle())
        raise InstallationError(server_text("The lab can't fetch {0}: {1}.\nWithout downloads it has: {2}.", project, result, offline))
    return result


def _make_stand_in(project: str, version: str) -> bytes:
    """Images keep these files, so `_drydock.postgres.load_psycopg2` has to stay."""
    info = f"{project.replace('-', '_')}-{version}.dist-info"
    files = {
        f"{info}/METADATA": f"Metadata-Version: 2.1\nName: {project}\nVersion: {version}\nSummary: Drydock's stand-in\n",
        f"{info}/WHEEL": "Wheel-Version: 1.0\nRoot-Is-Purelib: true\nTag: py3-none-any\n",
    }
    if project.startswith("psycopg2"):
        files[f"{info}/METADATA"] += "Requires-Dist: psycopg\n"
        files["psycopg2/__init__.py"] = (
            f"from _drydock.postgres import load_psycopg2\n\nload_psycopg2(globals(), {version!r})\n"
        )
    files[f"{info}/RECORD"] = "".join(f"{name},,\n" for name in [*files, f"{info}/RECORD"])
    with zipfile.ZipFile(buffer := io.BytesIO(), "w") as archive:
        for name, text in files.items():
            archive.writestr(name, text)
    return buffer.getvalue()
