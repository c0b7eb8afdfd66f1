"""Runs once, in the build. Each program starts from a snapshot of the interpreter's memory after this."""

import gc
import importlib
import sys
import sysconfig

from pyodide.ffi import to_js

from . import descriptors, host, imports, processes, signals, sockets, threads

# Pyodide has imported these for a browser, and has changed some.
_IMPORTED_AGAIN = "threading _threading_local queue socket selectors asyncio concurrent logging signal subprocess ssl"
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
    for part in threads, descriptors, sockets, signals, processes, imports:
        part.install()
    host.start.update(hostname="", pid=1)
    for name in *_IMPORTED_AHEAD.split(), "_drydock.main", "_drydock.frameworks", "_drydock.old_python":
        importlib.import_module(name)
    _add_password_hashes()
    sys.modules["platform"]._uname_cache = None
    gc.collect()
    gc.freeze()  # later collections skip all this


def _add_password_hashes() -> None:
    import hashlib

    def pbkdf2_hmac(hash_name: str, password: bytes, salt: bytes, iterations: int, dklen: int | None = None) -> bytes:
        length = dklen or hashlib.new(hash_name).digest_size
        return host.js.pbkdf2(hash_name, to_js(bytes(password)), to_js(bytes(salt)), iterations, length).to_bytes()

    def scrypt(password: bytes, *, salt: bytes, n: int, r: int, p: int, maxmem: int = 0, dklen: int = 64) -> bytes:
        return host.js.scrypt(to_js(bytes(password)), to_js(bytes(salt)), n, r, p, dklen).to_bytes()

    vars(hashlib).update(pbkdf2_hmac=pbkdf2_hmac, scrypt=scrypt)
