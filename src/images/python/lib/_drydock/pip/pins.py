"""Replaces pins that are right for the image's Python, but not for the lab's, with the nearest versions that work."""

import copy
import logging
from typing import Any

from pip._internal.exceptions import DistributionNotFound
from pip._internal.req import InstallRequirement
from pip._internal.req.constructors import install_req_from_req_string
from pip._vendor.packaging.specifiers import SpecifierSet
from pip._vendor.packaging.utils import canonicalize_name
from pip._vendor.packaging.version import Version

from ..hints import server_text
from . import known
from .refusals import first_working, reaches_index, refusal_of, released_versions

_log = logging.getLogger("pip.drydock")


def with_working_pins(factory: Any, wanted: list[InstallRequirement], no_deps: bool) -> list[InstallRequirement]:
    """Warns of each changed requirement. Raises one error for all that have no working version."""
    if factory.preparer.require_hashes or factory._finder.target_python.platforms:  # exact files, or for another machine
        return wanted
    pins = _Pins(factory, [one for one in wanted if one.name and not one.link and one.match_markers()])
    for project in sorted(pins.asked, key=lambda project: project not in known.FAILING):  # these move others
        pins.repair(project)
    if refusals := [refusal for project in pins.asked if (refusal := pins.refusal(project))]:
        if len(wanted) > len(refusals):
            refusals.append(server_text("If your app does not use such a package, remove it from the requirements."))
        raise DistributionNotFound("\n".join(refusals))

    for project, (version, notice) in pins.moved.items():
        _log.warning("%s", notice)
        for one in pins.asked[project]:
            one.req = copy.copy(one.req)  # pip caches parsed requirements
            one.req.specifier = SpecifierSet(f"=={version}")
    if no_deps and pins.unlisted:
        _log.warning("%s", server_text("--no-deps leaves out what the replaced versions need. Add it to your requirements: {0}", " ".join(sorted(pins.unlisted))))
    return wanted


class _Pins:
    def __init__(self, factory: Any, wanted: list[InstallRequirement]) -> None:
        self._factory = factory
        self._finder = factory._finder
        self.asked: dict[str, list[InstallRequirement]] = {}
        self.moved: dict[str, tuple[Version, str]] = {}
        self.unlisted: set[str] = set()
        """What the new versions need besides the requirements."""
        for one in wanted:
            self.asked.setdefault(canonicalize_name(one.name), []).append(one)

    def repair(self, project: str) -> None:
        """Moves a pin that does not work. It leaves its major version only where that is known to work."""
        if project in self.moved or project in known.EXPORT_COMMANDS:
            return
        if not self._is_required(project) and project not in known.FAILING:
            return
        specifier = self._specifier(project)
        chosen = self._chosen_version(project, specifier)
        pinned = chosen or max(released_versions(project, specifier, self._finder), default=None)
        if not pinned:
            return
        fails = first_working(project, pinned) or not chosen and reaches_index(project, self._finder)
        allowed = f">{pinned}" if project in known.FAILING else f">{pinned},=={pinned.major}.*"
        if fails and (later := self._oldest(project, SpecifierSet(allowed))):
            self._move(project, later, server_text("{0} does not work with this lab's Python. Version {1} is installed instead.", f"{project}{specifier}", later.version))

    def refusal(self, project: str) -> str | None:
        """Why the lab has no version for a requirement."""
        specifier = self._specifier(project)
        if project in self.moved or not self._is_required(project) or self._chosen_version(project, specifier):
            return None
        reason = refusal_of(project, specifier, self._finder)
        return reason and f"{project}{specifier} {reason}"

    def _is_required(self, project: str) -> bool:
        return not all(one.constraint for one in self.asked[project])

    def _move(self, project: str, found: Any, notice: str) -> None:
        """Also moves the pins that are too old for the new version."""
        self.moved[project] = (found.version, notice)
        template = install_req_from_req_string(f"{project}=={found.version}")
        template.user_supplied = True
        candidate = self._factory._make_base_candidate_from_link(found.link, template, project, found.version)
        extras = {extra for one in self.asked[project] for extra in one.extras}
        for needed in candidate.dist.iter_dependencies(extras) if candidate else []:
            name = canonicalize_name(needed.name)
            if name not in self.asked:
                if self._is_required(project):
                    self.unlisted.add(f"{name}{needed.specifier}")
                continue
            asked = self._specifier(name)
            current = SpecifierSet(f"=={self.moved[name][0]}") if name in self.moved else asked
            if self._chosen_version(name, current & needed.specifier):
                continue
            floor = max(released_versions(name, current, self._finder), default=None)
            if floor and (later := self._oldest(name, needed.specifier & f">{floor}")):
                self._move(name, later, server_text("{0} is too old for {1}, which this lab needs. Version {2} is installed instead.", f"{name}{asked}", f"{project} {found.version}", later.version))

    def _specifier(self, project: str) -> SpecifierSet:
        return SpecifierSet(",".join(str(one.specifier) for one in self.asked[project]))

    def _chosen_version(self, project: str, specifier: SpecifierSet) -> Version | None:
        """What pip would take. An installed or bundled version needs no network."""
        installed = self._factory._installed_dists.get(project)
        if installed and specifier.contains(installed.version, prereleases=True):
            return installed.version
        best = self._finder.find_best_candidate(project, specifier).best_candidate
        return best and best.version

    def _oldest(self, project: str, specifier: SpecifierSet) -> Any:
        released = (one for one in self._finder.find_all_candidates(project) if not one.link.is_yanked and not one.version.is_prerelease)
        working = (one for one in released if one.version in specifier and not first_working(project, one.version))
        return min(working, key=lambda one: (one.version, not one.link.is_wheel), default=None)
