"""Runs once, in the build. Each program starts from a snapshot of the interpreter's memory after this."""

import gc
import importlib
import sys
import sysconfig

from . import descriptors, errors, host, imports, password_hashes, processes, signals, sockets, threads

# Pyodide has imported these for a browser, and has changed some. _asyncio remembers asyncio's exception classes.
_IMPORTED_AGAIN = "threading _threading_local queue socket selectors asyncio _asyncio concurrent logging signal subprocess ssl"
# Most servers need these. A module that reads the environment or the process when it is imported can't be here.
_IMPORTED_AHEAD = """
    argparse asyncio csv datetime decimal email.parser email.utils hashlib hmac html http.cookies http.server
    importlib.metadata ipaddress json logging pickle pkgutil platform pprint queue runpy secrets shlex socketserver
    unicodedata urllib.request uuid zipfile
"""


def prepare() -> None:
    data_name = sysconfig._get_sysconfigdata_name()
    sysconfig._get_sysconfigdata_name = lambda: data_name
    sys.platform = "linux"  # otherwise libraries would use the browser's fetch, and refuse threads
    for name in list(sys.modules):
        if name.split(".")[0] in _IMPORTED_AGAIN.split():
            del sys.modules[name]
    for part in errors, threads, descriptors, sockets, signals, processes, imports, password_hashes:
        part.install()
    host.start.update(hostname="", pid=1)
    for name in *_IMPORTED_AHEAD.split(), "_drydock.main", "_drydock.frameworks", "_drydock.old_python":
        importlib.import_module(name)
    sys.modules["platform"]._uname_cache = None
    gc.collect()
    gc.freeze()  # later collections skip all this
