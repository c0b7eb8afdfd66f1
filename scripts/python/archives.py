"""Runs in Pyodide, in the build. Makes the zip files from which Python imports, with compiled modules beside the sources."""

import importlib.util
import marshal
import re
import zipfile
from collections.abc import Iterable
from pathlib import Path

# Few programs import these. Python compiles them when one does.
RARE = re.compile(
    r"encodings/(?!__init__|aliases|ascii|cp437|cp949|euc_kr|idna|latin_1|punycode|unicode_escape|utf_)"
    r"|_pyrepl/|_pydatetime|_pyio|xmlrpc/|(doctest|imaplib|mailbox|pdb|pickletools|poplib|ftplib|trace|wave|modulefinder)\."
    r"|pip/_vendor/(pygments/(lexers|formatters)/_m|idna/uts46data|rich/_emoji_codes|pkg_resources/|distlib/(?!__init__|scripts|compat|util|resources))"
)


def write_archive(target: str, files: Iterable[tuple[str, bytes]], shown_folder: str) -> None:
    """Nothing is compressed: importing is quicker so, and the VSIX compresses it anyway."""
    with zipfile.ZipFile(target, "w") as archive:
        for name, data in files:
            archive.writestr(zipfile.ZipInfo(name), data)
            if name.endswith(".py") and not RARE.match(name):
                code = compile(data, f"{shown_folder}/{name}", "exec", dont_inherit=True)
                head = importlib.util.MAGIC_NUMBER + (1).to_bytes(4, "little") + bytes(8)  # never compared with the source
                archive.writestr(zipfile.ZipInfo(name + "c"), head + marshal.dumps(code))


def compile_archive(source: str, target: str, shown_folder: str) -> None:
    with zipfile.ZipFile(source) as archive:
        names = [name for name in archive.namelist() if not name.endswith(("/", ".exe"))]
        write_archive(target, ((name, archive.read(name)) for name in names), shown_folder)


def compile_folder(source: str, target: str) -> None:
    paths = sorted(Path(source).rglob("*.py"))
    write_archive(target, ((str(path.relative_to(source)), path.read_bytes()) for path in paths), target)


def default_index(pip_wheel: str) -> str:
    """The address that pip uses without any configuration."""
    namespace: dict = {}
    with zipfile.ZipFile(pip_wheel) as archive:
        exec(archive.read("pip/_internal/models/index.py"), namespace)
    return namespace["PyPI"].simple_url


def licences(wheel: str) -> str:
    """A wheel's licence files, also those of the packages that it vendors. Equal ones are given once."""
    paths_by_text: dict[str, list[str]] = {}
    with zipfile.ZipFile(wheel) as archive:
        for name in archive.namelist():
            if re.search(r"(LICEN[CS]E|COPYING|NOTICE)[^/]*$", name):
                paths_by_text.setdefault(archive.read(name).decode().strip(), []).append(name)
    if not paths_by_text:
        raise ValueError(f"{wheel} has no licence")
    return "\n\n".join("\n".join([*paths, "", text]) for text, paths in paths_by_text.items())
