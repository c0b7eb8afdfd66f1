"""Fails where a real pip would have to compile a package, and the container lacks the tools for that."""

import os
import re
import shutil

from pip._internal.exceptions import InstallationError

from ..hints import server_text
from . import known

_RECORDS = "/var/lib/drydock/packages"
"""It has a file for each package that apt, apk or yum has installed. See src/images/apt-apk-yum/package-records.ts."""

# Examples: libpq-dev, postgresql16-dev, postgresql-server-dev-all, postgresql.
_BRINGS_PG_CONFIG = re.compile(r"(?:libpq|postgresql).*-dev.*|postgresql[-\d]*")


def require_tools(project: str) -> None:
    """Raises the error of the original's build. The lab itself compiles nothing."""
    if project not in known.SOURCE_ONLY:
        return
    packages = os.listdir(_RECORDS) if os.path.isdir(_RECORDS) else []
    # Of the python and node images, only the full ones come with wget. Their originals have all the tools.
    if os.path.exists("/usr/bin/wget") and "wget" not in packages and not os.path.exists("/bin/busybox"):
        return
    # On Debian, python3-pip recommends a compiler.
    has_compiler = "python3-pip" in packages or any(map(shutil.which, ("gcc", "g++", "clang")))
    if not (shutil.which("postgres") or any(map(_BRINGS_PG_CONFIG.fullmatch, packages))):
        error = "Error: pg_config executable not found."
    elif not has_compiler:
        error = "error: command 'gcc' failed: No such file or directory"
    else:
        return
    hint = server_text("{0} is compiled when it is installed, which needs gcc and libpq-dev. Install those first, or use {1}.", project, known.SOURCE_ONLY[project])
    raise InstallationError(f"Failed to build '{project}'\n{error}\ndrydock: {hint}")
