"""Changes to pip's own modules. They fit the one version of pip that the build bundles."""

import glob
import io
import logging
import os
import sys
from types import ModuleType
from typing import Any

from ..hints import server_text
from ..imports import patches
from . import known

_log = logging.getLogger("pip.drydock")
_UNAPPLIED = "--proxy --cert --client-cert --trusted-host --retries --timeout --default-timeout --compile".split()
_prefers_bundle = True
"""While true, a bundled wheel that fits is the only candidate, so that lessons need no network."""


class _Conflict(Exception):
    """Other versions than the bundled ones may fit together."""


@patches("pip._vendor.packaging.tags")
def _webassembly_wheels(module: ModuleType) -> None:
    module.platform_tags = module._emscripten_platforms


@patches("pip._internal.cli.index_command")
def _no_tls_and_no_upgrade(module: ModuleType) -> None:
    module._create_truststore_ssl_context = lambda: None
    check = module.IndexGroupCommand.pip_version_check

    def version_check(command: Any, options: Any, *args: object) -> Any:
        for flag in (arg.partition("=")[0] for arg in sys.argv):
            if flag in _UNAPPLIED:
                _log.warning("%s has no effect in this lab", flag)
        options.disable_pip_version_check = True
        return check(command, options, *args)

    module.IndexGroupCommand.pip_version_check = version_check


@patches("pip._internal.utils.misc")
def _externally_managed(module: ModuleType) -> None:
    def check() -> None:
        """PEP 668. The marker is in the distribution's folder, which is not this interpreter's."""
        if sys.prefix == sys.base_prefix and os.path.realpath(sys.executable).startswith("/usr/bin/"):
            for marker in glob.glob("/usr/lib/python3*/EXTERNALLY-MANAGED"):
                raise module.ExternallyManagedEnvironment.from_config(marker)

    module.check_externally_managed = check


@patches("pip._internal.network.session")
def _downloads(module: ModuleType) -> None:
    from pip._vendor import requests, urllib3

    from . import sources

    class Adapter(requests.adapters.HTTPAdapter):
        def send(self, request: Any, **_: object) -> Any:
            body = sources.read(request.url)
            raw = urllib3.HTTPResponse(io.BytesIO(body), {"Content-Length": str(len(body))}, 200, preload_content=False)
            return self.build_response(request, raw)

    get_adapter = module.PipSession.get_adapter
    module.PipSession.get_adapter = lambda session, url: (
        Adapter() if url.startswith(sources.PREFIX) else get_adapter(session, url)
    )


@patches("pip._internal.models.search_scope")
def _only_the_machines_index(module: ModuleType) -> None:
    module.SearchScope.get_index_urls_locations = lambda *_: []
    describe = module.SearchScope.get_formatted_locations
    module.SearchScope.get_formatted_locations = lambda scope: describe(scope).replace(
        "Looking in indexes: ", server_text("With real Docker this would use another index. The lab uses the package index of your computer instead of: ")
    )


@patches("pip._internal.index.package_finder")
def _candidates(module: ModuleType) -> None:
    from . import sources

    finder_class = module.PackageFinder
    find_local, find_best = finder_class.find_all_candidates, finder_class.find_best_candidate

    def evaluate(finder: Any, project: str, links: list) -> list:
        return finder.evaluate_links(finder.make_link_evaluator(project), links)

    def find_all_candidates(finder: Any, project_name: str) -> list:
        project = module.canonicalize_name(project_name)
        if finder.search_scope.no_index or project == "pip" or project in known.EXPORT_COMMANDS:
            return find_local(finder, project_name)
        oldest = module.parse_version(known.OLDEST_WORKING.get(project, "0"))
        listed = evaluate(finder, project, sources.index_links(project, bool(finder.target_python.platforms)))
        return find_local(finder, project_name) + [candidate for candidate in listed if candidate.version >= oldest]

    def find_best_candidate(finder: Any, project_name: str, specifier: Any = None, hashes: Any = None) -> Any:
        project = module.canonicalize_name(project_name)
        links = sources.bundled_links(project) if _prefers_bundle else []
        if project in known.STAND_INS:
            named = [one.version for one in specifier or [] if one.operator in ("==", ">=", "~=")]
            versions = [*known.STAND_INS[project].split(), *(version.replace("*", "0") for version in named)]
            links = [sources.stand_in_link(project, version) for version in versions]
        if finder.search_scope.no_index:
            links = []
        evaluator = finder.make_candidate_evaluator(project_name, specifier, hashes)
        own = evaluator.compute_best_candidate(evaluate(finder, project, links))
        return own if own.best_candidate else find_best(finder, project_name, specifier, hashes)

    finder_class.find_all_candidates, finder_class.find_best_candidate = find_all_candidates, find_best_candidate


@patches("pip._internal.resolution.resolvelib.factory")
def _refusals(module: ModuleType) -> None:
    from .refusals import refusal_of

    describe = module.Factory.get_installation_error
    parse = module.Factory.make_requirements_from_spec
    make = module.Factory._make_candidate_from_link
    needing_native: set[str] = set()

    def note_dependency(factory: Any, text: str, parent: Any, *args: object) -> Any:
        for requirement in parse(factory, text, parent, *args):
            if parent and parent.name and requirement.project_name in known.INSTEAD:
                needing_native.add(module.canonicalize_name(parent.name))
            yield requirement

    def make_candidate(factory: Any, link: Any, extras: Any, template: Any, name: Any, version: Any) -> Any:
        """To avoid a native dependency, pip would go back to ancient sources, whose failure hides the cause."""
        return None if name in needing_native and not link.is_wheel else make(factory, link, extras, template, name, version)

    def describe_failure(factory: Any, failure: Any, *args: object) -> Exception:
        if _prefers_bundle and len(failure.causes) > 1:
            raise _Conflict
        for requirement, parent in failure.causes:
            _, wanted = requirement.get_candidate_lookup()
            if wanted is None or factory._finder.find_best_candidate(requirement.project_name, wanted.specifier).best_candidate:
                continue
            if refusal := refusal_of(requirement.project_name, wanted.specifier, factory._finder):
                origin = f" (from {parent.name})" if parent else ""
                return module.DistributionNotFound(f"{requirement.format_for_error()}{origin} {refusal}")
        return describe(factory, failure, *args)

    module.Factory.make_requirements_from_spec = note_dependency
    module.Factory._make_candidate_from_link = make_candidate
    module.Factory.get_installation_error = describe_failure


@patches("pip._internal.resolution.resolvelib.resolver")
def _resolution(module: ModuleType) -> None:
    from .pins import with_working_pins
    from .refusals import first_working

    resolve = module.Resolver.resolve

    def resolve_twice(resolver: Any, *args: object, **kwargs: object) -> Any:
        global _prefers_bundle
        try:
            return resolve(resolver, *args, **kwargs)
        except _Conflict:
            _prefers_bundle = False
        return resolve(resolver, *args, **kwargs)

    def resolve_for_lab(resolver: Any, wanted: list, *args: object, **kwargs: object) -> Any:
        others = [one for one in wanted if (one.name or "").lower() != "pip"]
        if len(others) < len(wanted):
            _log.info("Requirement already satisfied: pip (this lab keeps its own)")
        result = resolve_twice(resolver, with_working_pins(resolver.factory, others, resolver.ignore_dependencies), *args, **kwargs)
        for project, candidate in resolver._result.mapping.items():  # a hash or another package may hold it back
            if later := first_working(project, candidate.version):
                _log.warning(server_text("{0} may fail with this lab's Python. Use {1}", f"{project} {candidate.version}", f"{project}>={later}"))
        return result

    module.Resolver.resolve = resolve_for_lab


@patches("pip._internal.metadata.importlib._dists")
def _missing_dependencies(module: ModuleType) -> None:
    from pip._vendor.packaging.specifiers import SpecifierSet

    declared = module.Distribution.iter_dependencies

    def iter_dependencies(distribution: Any, *args: object, **kwargs: object) -> Any:
        yield from declared(distribution, *args, **kwargs)
        versions, more = known.MISSING_DEPENDENCIES.get(distribution.canonical_name, ("", []))
        if more and distribution.version in SpecifierSet(versions):
            yield from map(module.get_requirement, more)

    module.Distribution.iter_dependencies = iter_dependencies


@patches("pip._internal.operations.install.wheel")
def _install_without_compiling(module: ModuleType) -> None:
    install = module.install_wheel

    def install_wheel(name: str, *args: object, **kwargs: object) -> None:
        project = name.lower().replace("_", "-")
        if project.startswith("psycopg2"):
            _log.warning(server_text("{0} has native code, which this lab can't run. The lab's own version does its work.", name))
        elif project in known.STAND_INS:
            _log.warning(server_text("{0} has native code, which this lab can't run. An empty package stands in for it.", name))
        install(name, *args, **{**kwargs, "pycompile": False})

    module.install_wheel = install_wheel
