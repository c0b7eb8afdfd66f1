"""Why pip has no candidate for a requirement, if the lab is the cause."""

import contextlib
import functools
from typing import Any

from pip._vendor.packaging.specifiers import SpecifierSet
from pip._vendor.packaging.version import InvalidVersion, Version

from ..hints import server_text
from . import known, sources


def refusal_of(project: str, wanted: SpecifierSet, finder: Any) -> str | None:
    """The words that follow the requirement. None if a real pip would find nothing either."""
    if finder.search_scope.no_index:
        return None
    if export := known.EXPORT_COMMANDS.get(project):
        return (
            server_text("needs native code, which this lab can't run. Export the locked versions on your computer:\n  {0}\n", export)
            + server_text("Then use pip in the Dockerfile, and start the app without `{0} run`:\n", project)
            + "  COPY requirements.txt .\n  RUN pip install -r requirements.txt"
        )
    files = sources.listing(project)
    if reason := next((file["offlineReason"] for file in files if "offlineReason" in file), None):
        return server_text("was not downloaded before, and the lab can't fetch it: {0}", reason)
    fitting = [(version, is_pure) for version, is_pure in _wheels(project) if version in wanted]
    oldest = known.OLDEST_WORKING.get(project)
    if oldest and fitting and all(version < Version(oldest) for version, _ in fitting):
        return server_text("does not work with this lab's Python. Use {0}>={1}", project, oldest)
    if project in known.INSTEAD or fitting and not any(is_pure for _, is_pure in fitting):
        usable = [candidate.version for candidate in finder.find_all_candidates(project)]
        other = f"{project}=={max(usable)}" if usable else known.INSTEAD.get(project, "a package in pure Python")
        return server_text("has native code, which this lab can't run. Use {0} instead, or a real cluster (Run on a Real Cluster)", other)
    return None


def first_working(project: str, version: Version) -> str | None:
    """The next version that works, if this one is known to fail."""
    if (oldest := known.OLDEST_WORKING.get(project)) and version < Version(oldest):
        return oldest
    start, end = known.FAILING.get(project, ("0", "0"))
    return end if Version(start) <= version < Version(end) else None


def reaches_index(project: str, finder: Any) -> bool:
    """False if pip sees only a folder of wheels, or earlier downloads."""
    return not finder.search_scope.no_index and not any("offlineReason" in file for file in sources.listing(project))


def released_versions(project: str, wanted: SpecifierSet, finder: Any) -> list[Version]:
    """The fitting versions that a real pip would find. Without the index, an exact pin counts as released."""
    if reaches_index(project, finder):
        return list(wanted.filter(version for version, _ in _wheels(project)))
    return [Version(one.version) for one in wanted if one.operator == "==" and "*" not in one.version]


@functools.cache
def _wheels(project: str) -> list[tuple[Version, bool]]:
    """The version of each wheel, and if it is pure."""
    names = (file["name"] for file in sources.listing(project) if file["name"].endswith(".whl"))
    found = []
    for version, is_pure in {(name.split("-")[1], name.endswith("-any.whl")) for name in names if "-" in name}:
        with contextlib.suppress(InvalidVersion):  # pip skips it too
            found.append((Version(version), is_pure))
    return found
