"""The command `python`: its options, the start of the program, and its end."""

import _asyncio
import _signal
import atexit
import builtins
import gc
import getopt
import io
import json
import logging
import os
import pkgutil
import random
import runpy
import sys
import threading
import time
import types
import warnings
from importlib.machinery import SourceFileLoader
from typing import Any

from . import host, installation, old_python, reloader, scheduler

_USAGE = "usage: python [option] ... [-c cmd | -m mod | file | -] [arg] ..."
_OPTIONS = """
Common options:
  -c cmd     Run the code in a string
  -m mod     Run a module, as in python -m http.server
  -u         Do not buffer the output
  -E         Ignore PYTHONPATH
  -W filter  Choose which warnings to show
  -V         Print the version"""


def run(js: Any, start: str) -> int:
    """Runs the program that the StartMessage names. Returns its exit code."""
    _leave_snapshot(js, json.loads(start))
    executable, *sys.orig_argv = host.start["args"]
    try:
        options, rest = _read_options(sys.orig_argv[1:])
        _open_streams("-u" in options or bool(os.environ.get("PYTHONUNBUFFERED")))
        is_isolated = "-I" in options
        installation.set_paths(executable, not is_isolated and "-E" not in options, not is_isolated and "-s" not in options)
        old_python.restore()
        warnings._processoptions(filter(None, [*os.environ.get("PYTHONWARNINGS", "").split(","), *options.get("-W", "").split(",")]))
        code = _exit_code_of(lambda: _run_program(options, rest))
        if code not in (0, 130):
            _exit_code_of(reloader.wait_for_repair)
    except getopt.GetoptError as error:
        os.write(2, f"Unknown option: -{error.opt}\n{_USAGE}\n".encode())
        code = 2
    _exit_code_of(threading._shutdown)
    atexit._run_exitfuncs()
    _flush()
    scheduler.suspend(js.flush)
    return code


class _ReportedVariables(dict[bytes, bytes]):
    """The store behind os.environ. It tells the lab of the first read of each name."""

    _REPORTED_MAX = 1024
    _reported: set[bytes] = set()

    def __getitem__(self, name: bytes) -> bytes:
        if name not in self._reported and len(self._reported) < self._REPORTED_MAX:
            self._reported.add(name)
            host.js.reportVariable(name.decode(errors="replace"), name in self)
        return super().__getitem__(name)


def _leave_snapshot(js: Any, start: dict[str, Any]) -> None:
    """The snapshot has the environment, time and random state of the build. This sets those of the container."""
    host.js, host.start, scheduler.is_running = js, start, True
    _asyncio._set_running_loop(None)
    os.environ.clear()
    os.environ.update(host.start["environment"])
    os.environ._data = os.environb._data = _ReportedVariables(os.environ._data)
    random.seed()
    time.timezone = time.altzone = -time.localtime().tm_gmtoff
    time.daylight, time.tzname = 0, (start["timeZone"]["abbreviation"],) * 2
    logging._startTime = time.time_ns()
    sys.excepthook = sys.__excepthook__
    sys.path_importer_cache.clear()
    sys.modules["__main__"] = types.ModuleType("__main__")
    sys.modules["__main__"].__builtins__ = builtins
    builtins.input = _input
    _signal.signal(_signal.SIGINT, _signal.default_int_handler)


def _read_options(args: list[str]) -> tuple[dict[str, str], list[str]]:
    """-c and -m end the options."""
    options: dict[str, str] = {}
    while args and args[0].startswith("-") and args[0] != "-" and not options.keys() & {"-c", "-m"}:
        count = 2 if not args[0].startswith("--") and args[0].lstrip("-bBdEhiIOPqsSuvV") in ("c", "m", "W", "X") else 1
        for flag, value in getopt.getopt(args[:count], "bBc:dEhiIm:OPqsSuvVW:X:", ["help", "version"])[0]:
            # -B and -X utf8 ask for what always holds.
            if flag in ("-b", "-d", "-O", "-S", "-v") and flag not in options or flag == "-X" and value != "utf8":
                os.write(2, f"python: warning: {flag}{value} has no effect in this lab\n".encode())
            options[flag] = f"{options[flag]},{value}" if flag == "-W" and flag in options else value
        args = args[count:]
    return options, args


def _open_streams(is_unbuffered: bool) -> None:
    """As in a real container, output to a pipe waits in a buffer unless PYTHONUNBUFFERED is set."""
    sys.stdin = sys.__stdin__ = open(0, encoding="utf-8", errors="surrogateescape", closefd=False)
    for number, name, errors in (1, "stdout", "surrogateescape"), (2, "stderr", "backslashreplace"):
        raw = io.FileIO(number, "wb", closefd=False)
        raw.name = f"<{name}>"
        buffer = raw if is_unbuffered else io.BufferedWriter(raw)
        stream = io.TextIOWrapper(buffer, "utf-8", errors, "\n", number == 2 or raw.isatty(), is_unbuffered)
        stream.mode = "w"
        setattr(sys, name, stream)
        setattr(sys, f"__{name}__", stream)


def _input(prompt: object = "") -> str:
    """input(). The one in C reads a terminal by itself, and can't wait."""
    print(prompt, end="", flush=True)
    if not (line := sys.stdin.readline()):
        raise EOFError("EOF when reading a line")
    return line.removesuffix("\n")


def _run_program(options: dict[str, str], args: list[str]) -> None:
    namespace = vars(sys.modules["__main__"])

    def begin(argv: list[str], folder: str) -> None:
        sys.argv = argv
        if not options.keys() & {"-I", "-P"}:
            sys.path.insert(0, folder)
            installation.forget_hidden_modules(folder)

    if options.keys() & {"-V", "--version"}:
        print("Python", sys.version.split()[0])
    elif options.keys() & {"-h", "--help"}:
        print(_USAGE, _OPTIONS, sep="\n")
    elif "-c" in options:
        begin(["-c", *args], "")
        exec(compile(options["-c"], "<string>", "exec"), namespace)
    elif "-m" in options:
        begin(["-m", *args], os.getcwd())
        if not hasattr(sys.modules.get(options["-m"]), "__path__"):
            sys.modules.pop(options["-m"], None)  # the snapshot may have it, as http.server
        runpy._run_module_as_main(options["-m"])
    elif args and args[0] != "-" and pkgutil.get_importer(os.path.abspath(args[0])):
        begin(args, os.path.abspath(args[0]))
        runpy._run_module_as_main("__main__", alter_argv=False)
    elif args and args[0] != "-":
        begin(args, os.path.dirname(os.path.realpath(args[0])))
        _run_file(os.path.abspath(args[0]), namespace)
    else:
        begin(args or [""], "")
        if sys.stdin.isatty() or "-i" in options:
            return _interact(namespace, "-q" not in options)
        exec(compile(sys.stdin.buffer.read(), "<stdin>", "exec"), namespace)
    if "-i" in options:
        _interact(namespace, False)


def _run_file(path: str, namespace: dict[str, Any]) -> None:
    loader = SourceFileLoader("__main__", path)
    try:
        source = loader.get_data(path)
    except OSError as error:
        print(f"{sys.orig_argv[0]}: can't open file {path!r}: [Errno {error.errno}] {error.strerror}", file=sys.stderr)
        sys.exit(2)
    namespace.update(__file__=path, __loader__=loader, __cached__=None)
    exec(compile(source, path, "exec"), namespace)


def _interact(namespace: dict[str, Any], has_banner: bool) -> None:
    """The prompt. The container's terminal edits the lines."""
    import code

    hint = 'Type "help", "copyright", "credits" or "license" for more information.'
    banner = f"Python {sys.version} on {sys.platform}\n{hint}" if has_banner else ""
    code.InteractiveConsole(namespace, "<stdin>").interact(banner, "")


def _exit_code_of(work: Any) -> int:
    try:
        work()
        return 0
    except SystemExit as exit:
        if exit.code is None or isinstance(exit.code, int):
            return (exit.code or 0) & 255
        print(exit.code, file=sys.stderr)
        return 1
    except BaseException as error:
        _hide_own_frames(error)
        sys.excepthook(type(error), error, error.__traceback__)
        return 130 if isinstance(error, KeyboardInterrupt) else 1


def _hide_own_frames(error: BaseException | None) -> None:
    """In a real Python, these frames are C code."""
    seen = set()
    while error is not None and id(error) not in seen:
        seen.add(id(error))
        kept, entry = [], error.__traceback__
        while entry is not None:
            frame = entry.tb_frame
            if frame.f_globals.get("__package__") != __package__ and "frozen importlib" not in frame.f_code.co_filename:
                kept.append(entry)
            entry = entry.tb_next
        for entry, following in zip(kept, [*kept[1:], None]):
            entry.tb_next = following
        error.__traceback__ = kept[0] if kept else None
        error = error.__cause__ or error.__context__


def _flush() -> None:
    for stream in sys.stdout, sys.stderr:
        try:
            stream.flush()
        except (AttributeError, OSError, ValueError):
            pass  # the program has closed or replaced it
    # A real interpreter closes the program's open files when it ends. This one is never finalized.
    for item in gc.get_objects():
        if type(item) in (io.TextIOWrapper, io.BufferedWriter, io.BufferedRandom):
            try:
                item.flush()
            except (OSError, ValueError, RuntimeError):
                pass
