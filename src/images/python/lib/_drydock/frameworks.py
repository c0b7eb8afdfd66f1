"""Changes to well-known servers, which would fork or start a second Python. Here each stays one process."""

import os
import sys
import threading
import types
from collections.abc import Callable
from typing import Any

from . import scheduler
from .hints import server_text
from .imports import patches
from .reloader import restart_on_change

_ONE_WORKER = server_text("This lab runs one worker process, not {0}. On a real cluster this would give each its own variables", "%d")


def _exit_on_sigterm() -> None:
    import signal

    signal.signal(signal.SIGTERM, lambda *_: sys.exit(0))


@patches("werkzeug._reloader")
def _flask_debug(module: types.ModuleType) -> None:
    def run_with_reloader(main: Callable[[], None], *_: object, **__: object) -> None:
        _exit_on_sigterm()
        restart_on_change()
        main()

    module.run_with_reloader = run_with_reloader


@patches("werkzeug.debug")
def _flask_debugger(module: types.ModuleType) -> None:
    """Its counter of wrong PINs is in shared memory."""
    module.Value = lambda _: types.SimpleNamespace(value=0, get_lock=threading.Lock)


@patches("django.utils.autoreload")
def _runserver(module: types.ModuleType) -> None:
    def run_with_reloader(main: Callable[..., None], *args: object, **kwargs: object) -> None:
        _exit_on_sigterm()
        module.logger.info("Watching for file changes with StatReloader")
        restart_on_change()
        try:
            main(*args, **kwargs)
        except KeyboardInterrupt:
            pass

    module.run_with_reloader = run_with_reloader


@patches("uvicorn.config")
def _uvicorn(module: types.ModuleType) -> None:
    initialize = module.Config.__init__

    def __init__(config: Any, *args: object, **kwargs: object) -> None:
        initialize(config, *args, **kwargs)
        if config.workers > 1:
            module.logger.info(_ONE_WORKER, config.workers)
        if config.reload:
            restart_on_change()
        config.workers, config.reload = 1, False

    module.Config.__init__ = __init__


@patches("gunicorn.arbiter")
def _gunicorn(module: types.ModuleType) -> None:
    """The master becomes its only worker."""

    def run(master: Any) -> None:
        master.start()
        config, log = master.cfg, master.log
        if config.reload:
            config.set("reload", False)
            restart_on_change()
        worker = master.worker_class(1, os.getppid(), master.LISTENERS, master.app, master.timeout / 2, config, log)
        worker.pid = os.getpid()
        worker.tmp.notify = lambda: None  # no master watches it
        log.info("Booting worker with pid: %s", worker.pid)
        if config.workers > 1:
            log.info(_ONE_WORKER, config.workers)
        is_idle = _handle_in_threads(worker) if type(worker).__name__ == "SyncWorker" else lambda: True
        config.post_fork(master, worker)
        try:
            worker.init_process()
        except Exception:
            log.exception("Exception in worker process")
            log.error("Reason: Worker failed to boot.")
            sys.exit(master.WORKER_BOOT_ERROR)
        log.info("Worker exiting (pid: %s)", worker.pid)
        for listener in master.LISTENERS:
            listener.close()
        scheduler.wait(is_idle, config.graceful_timeout, subject=id(worker))
        log.info("Shutting down: Master")

    module.Arbiter.run = run


def _handle_in_threads(worker: Any) -> Callable[[], bool]:
    """Otherwise one silent connection would stop the only worker. Returns a function that says if no request runs."""
    handle, handle_request, requests = worker.handle, worker.handle_request, []

    def count_request(*args: object) -> None:
        requests.append(None)
        try:
            handle_request(*args)
        finally:
            requests.pop()
            scheduler.wake(id(worker))

    worker.handle_request = count_request
    worker.handle = lambda *args: threading.Thread(target=handle, args=args, daemon=True).start()
    worker.max_requests = sys.maxsize  # no master would start the next worker
    return lambda: not requests
