"""Why pip has no candidate for a requirement, if the lab is the cause."""

from pip._vendor.packaging.specifiers import SpecifierSet
from pip._vendor.packaging.utils import InvalidWheelFilename, parse_wheel_filename
from pip._vendor.packaging.version import InvalidVersion, Version

from ..hints import server_text
from . import known, sources


def refusal_of(project: str, wanted: SpecifierSet, usable: list[Version]) -> str | None:
    """The words that follow the requirement. None if a real pip would find nothing either."""
    if export := known.EXPORT_COMMANDS.get(project):
        return (
            server_text("needs native code, which this lab can't run. Export the locked versions on your computer:\n  {0}\n", export)
            + server_text("Then use pip in the Dockerfile, and start the app without `{0} run`:\n", project)
            + "  COPY requirements.txt .\n  RUN pip install -r requirements.txt"
        )
    files = sources.listing(project)
    if reason := next((file["offlineReason"] for file in files if "offlineReason" in file), None):
        return server_text("was not downloaded before, and the lab can't fetch it: {0}", reason)
    fitting = [(version, is_pure) for version, is_pure in _wheels(files) if version in wanted]
    oldest = known.OLDEST_WORKING.get(project)
    if oldest and fitting and all(version < Version(oldest) for version, _ in fitting):
        return server_text("does not work with this lab's Python. Use {0}>={1}", project, oldest)
    if project in known.INSTEAD or fitting and not any(is_pure for _, is_pure in fitting):
        other = f"{project}=={max(usable)}" if usable else known.INSTEAD.get(project, "a package in pure Python")
        return server_text("has native code, which this lab can't run. Use {0} instead, or a real cluster (Choose Cluster)", other)
    return None


def _wheels(files: list[dict]) -> list[tuple[Version, bool]]:
    """The version of each wheel, and if it is pure."""
    found = []
    for name in (file["name"] for file in files if file["name"].endswith(".whl")):
        try:
            found.append((parse_wheel_filename(name)[1], name.endswith("-any.whl")))
        except (InvalidWheelFilename, InvalidVersion):
            pass  # pip skips it too
    return found
