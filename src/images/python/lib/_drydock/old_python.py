"""Puts back what an older Python had, if the image names one. Pinned packages of books need these names."""

import ast
import asyncio
import importlib.util
import pkgutil
import threading
import types
import warnings
from typing import Any

from .imports import patches
from .installation import RUNNING, image_version


def restore() -> None:
    if image_version() == RUNNING:
        return
    pkgutil.get_loader = pkgutil.find_loader = _get_loader
    pkgutil.ImpImporter = type("ImpImporter", (), {})
    ast.Str, ast.Num, ast.NameConstant, ast.Bytes = map(_constant_class, (str, (int, float), (bool, type(None)), bytes))
    ast.Constant.s = ast.Constant.n = property(lambda node: node.value)
    asyncio.get_event_loop = _get_event_loop
    warnings.filterwarnings("ignore", "pkg_resources is deprecated")
    warnings.filterwarnings("ignore", r"'\w+' in a 'finally' block", SyntaxWarning)


def _get_loader(module: Any) -> Any:
    if isinstance(module, types.ModuleType):
        return module.__loader__
    try:
        return getattr(importlib.util.find_spec(module), "loader", None)
    except ValueError:  # __main__ has no spec
        return __import__(module).__loader__


def _constant_class(kinds: Any) -> type:
    class Meta(type):
        def __instancecheck__(cls, node: object) -> bool:
            return isinstance(node, ast.Constant) and isinstance(node.value, kinds)

        def __call__(cls, *value: object, **named: object) -> ast.Constant:
            return ast.Constant(*value, *named.values())

    return Meta("Constant", (), {})


def _get_event_loop() -> asyncio.AbstractEventLoop:
    try:
        return asyncio.events.get_event_loop()
    except RuntimeError:
        if threading.current_thread() is not threading.main_thread():
            raise
        asyncio.set_event_loop(loop := asyncio.new_event_loop())
        return loop


@patches("django.template.context")
def _copy_contexts(module: types.ModuleType) -> None:
    """Django before 5.2.8 copies a super(), which Python 3.14 no longer does. The lists of the admin site need it."""

    def copy(context: Any) -> Any:
        duplicate = object.__new__(type(context))
        vars(duplicate).update(vars(context), dicts=context.dicts[:])
        return duplicate

    module.BaseContext.__copy__ = copy
