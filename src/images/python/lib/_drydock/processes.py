"""What `os` and `subprocess` know of the process, and how they start others: as programs of the container."""

import _signal
import errno
import json
import os
import sys
import types
from collections.abc import Mapping, Sequence
from typing import Any, NoReturn

from . import host, scheduler
from .descriptors import error_of
from .hints import server_text
from .imports import patches
from .signals import raise_signal

NO_FORK = server_text("Python in this lab can't fork. Use threads or subprocess instead of multiprocessing")

_children: set[int] = set()
_start_of_paths = os.getcwd
"""The working folder as the runtime gives it, which may end with `/.`."""


def _fork_exec(args, executables, _close, _keep, cwd, env, stdin, _a, _b, stdout, _c, stderr, *rest) -> int:
    """_posixsubprocess.fork_exec. It raises the errors that the real child would report through a pipe."""
    starts_session, before_exec = rest[3], rest[-1]
    if before_exec is not None and before_exec is not os.setsid:
        raise OSError(errno.ENOSYS, f"preexec_fn: {NO_FORK}")
    folder = os.fsdecode(cwd or ".")
    if cwd:
        os.stat(folder)
    paths = [os.path.abspath(os.path.join(folder, os.fsdecode(path))) for path in executables]
    # Without a file, the container searches PATH: it also knows the commands of the original image.
    fallback = os.path.basename(paths[0]) if len(paths) > 1 else paths[0]
    request = {
        "args": [next((path for path in paths if os.path.isfile(path)), fallback), *map(os.fsdecode, args[1:])],
        "env": dict(os.environ) if env is None else dict(os.fsdecode(pair).split("=", 1) for pair in env),
        "cwd": folder if cwd else "",
        "stdio": [number if given == -1 else given for number, given in enumerate((stdin, stdout, stderr))],
        "detached": bool(starts_session or before_exec),
    }
    pid = scheduler.suspend(lambda: host.js.spawn(json.dumps(request), id(_children)))
    if isinstance(pid, str):
        raise error_of(pid, os.fsdecode(args[0]))
    _children.add(pid)
    return pid


def _waitpid(pid: int, options: int) -> tuple[int, int]:
    def ended() -> tuple[int, int] | None:
        if not (waited := _children & {pid} if pid > 0 else _children):
            raise error_of("ECHILD")
        for child in waited:
            if (end := host.js.takeExit(child)) is not None:
                _children.remove(child)
                return child, getattr(_signal, end) if isinstance(end, str) else end << 8
        return None

    if options & os.WNOHANG:
        scheduler.pause(0)
    return scheduler.wait(ended, 0 if options & os.WNOHANG else None, subject=id(_children)) or (0, 0)


def _kill(pid: int, number: int) -> None:
    if pid == os.getpid():
        if number != 0:
            raise_signal(number)
    elif host.js.kill(pid, int(number)) != 0:
        raise error_of("ESRCH")


def _system(command: str) -> int:
    import subprocess

    code = subprocess.call(command, shell=True)
    return code << 8 if code >= 0 else -code


def _execve(path: Any, args: Sequence[Any], env: Mapping[Any, Any]) -> NoReturn:
    request = {
        "args": [os.path.abspath(os.fsdecode(path)), *map(os.fsdecode, args[1:])],
        "environment": [f"{os.fsdecode(name)}={os.fsdecode(value)}" for name, value in env.items()],
    }
    if code := host.js.exec(json.dumps(request)):
        raise error_of(code)
    os._exit(0)


def _refuse_fork(*_: object, **__: object) -> NoReturn:
    raise OSError(errno.ENOSYS, NO_FORK)


@patches("multiprocessing.process")
def _refuse_processes(module: types.ModuleType) -> None:
    module.BaseProcess.start = _refuse_fork


def _change_user(number: int, *_: int) -> None:
    if number not in (os.getuid(), os.getgid()):
        raise OSError(errno.EPERM, server_text("Python in this lab can't change its user. Use USER or runAsUser"))


def install() -> None:
    """Call it before `subprocess` is imported."""
    sys.modules["_posixsubprocess"] = module = types.ModuleType("_posixsubprocess")
    module.fork_exec = _fork_exec
    sys.modules["_multiprocessing"] = module = types.ModuleType("_multiprocessing")
    module.SemLock = type("SemLock", (), {"SEM_VALUE_MAX": 2**31 - 1, "__new__": _refuse_fork})
    module.sem_unlink, module.flags = _refuse_fork, {}
    functions = dict(
        waitpid=_waitpid,
        kill=_kill,
        killpg=lambda group, number: _kill(-group, number),
        system=_system,
        execv=lambda path, args: _execve(path, args, os.environ),
        execve=_execve,
        fork=_refuse_fork,
        _exit=lambda code: host.js.exit(code & 255),
        getcwd=lambda: os.path.normpath(_start_of_paths()),
        getpid=lambda: host.start["pid"],
        getppid=lambda: host.start["parentPid"],
        getuid=lambda: host.start["user"]["uid"],
        geteuid=lambda: host.start["user"]["uid"],
        getgid=lambda: host.start["user"]["gid"],
        getegid=lambda: host.start["user"]["gid"],
        getgroups=lambda: list(host.start["user"]["groups"]),
        setuid=_change_user,
        setgid=_change_user,
        uname=lambda: os.uname_result(("Linux", host.start["hostname"], "6.8.0", "#1", "wasm32")),
    )
    # Some classes have these as attributes. Without staticmethod, they would get `self` there.
    vars(os).update({name: staticmethod(function) for name, function in functions.items()})
