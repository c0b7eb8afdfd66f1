"""Gives `errno` and OSError the numbers of Linux. The C library has those of WebAssembly, where ENOENT is 44."""

import errno
import gc
import os
import posix

# From 1 on. A dash stands for a number that is not in use.
_NAMES = """
    EPERM ENOENT ESRCH EINTR EIO ENXIO E2BIG ENOEXEC EBADF ECHILD EAGAIN ENOMEM EACCES EFAULT ENOTBLK EBUSY EEXIST EXDEV
    ENODEV ENOTDIR EISDIR EINVAL ENFILE EMFILE ENOTTY ETXTBSY EFBIG ENOSPC ESPIPE EROFS EMLINK EPIPE EDOM ERANGE EDEADLK
    ENAMETOOLONG ENOLCK ENOSYS ENOTEMPTY ELOOP - ENOMSG EIDRM ECHRNG EL2NSYNC EL3HLT EL3RST ELNRNG EUNATCH ENOCSI EL2HLT
    EBADE EBADR EXFULL ENOANO EBADRQC EBADSLT - EBFONT ENOSTR ENODATA ETIME ENOSR ENONET ENOPKG EREMOTE ENOLINK EADV
    ESRMNT ECOMM EPROTO EMULTIHOP EDOTDOT EBADMSG EOVERFLOW ENOTUNIQ EBADFD EREMCHG ELIBACC ELIBBAD ELIBSCN ELIBMAX
    ELIBEXEC EILSEQ ERESTART ESTRPIPE EUSERS ENOTSOCK EDESTADDRREQ EMSGSIZE EPROTOTYPE ENOPROTOOPT EPROTONOSUPPORT
    ESOCKTNOSUPPORT EOPNOTSUPP EPFNOSUPPORT EAFNOSUPPORT EADDRINUSE EADDRNOTAVAIL ENETDOWN ENETUNREACH ENETRESET
    ECONNABORTED ECONNRESET ENOBUFS EISCONN ENOTCONN ESHUTDOWN ETOOMANYREFS ETIMEDOUT ECONNREFUSED EHOSTDOWN
    EHOSTUNREACH EALREADY EINPROGRESS ESTALE EUCLEAN ENOTNAM ENAVAIL EISNAM EREMOTEIO EDQUOT ENOMEDIUM EMEDIUMTYPE
    ECANCELED ENOKEY EKEYEXPIRED EKEYREVOKED EKEYREJECTED EOWNERDEAD ENOTRECOVERABLE
""".split()
_LINUX = {name: number for number, name in enumerate(_NAMES, 1) if name != "-"}
_ALIASES = {"EWOULDBLOCK": "EAGAIN", "EDEADLOCK": "EDEADLK", "ENOTSUP": "EOPNOTSUPP"}

_own = {name: getattr(errno, name) for name in _LINUX if hasattr(errno, name)}
_to_linux = {number: _LINUX[name] for name, number in _own.items()}
_texts = {_LINUX[name]: os.strerror(number) for name, number in _own.items()}
_subclasses = next(
    item for item in gc.get_referrers(FileNotFoundError) if type(item) is dict and item.get(errno.ENOENT) is FileNotFoundError
)
"""CPython's own table, by which OSError makes a FileNotFoundError of ENOENT."""


def _make_error(*args: object, **named: object) -> OSError:
    """OSError(). A call from C has the C library's number with its text. In Linux, that number has another text."""
    if len(args) > 1 and type(args[0]) is int and args[0] in _to_linux and args[1] == _texts[_to_linux[args[0]]]:
        args = _to_linux[args[0]], *args[1:]
    return type.__call__(OSError, *args, **named)


def _strerror(number: int) -> str:
    return _texts.get(number, f"Unknown error {number}")


def install() -> None:
    """Call it before other modules copy a number from `errno`."""
    vars(errno).update(_LINUX, **{alias: _LINUX[name] for alias, name in _ALIASES.items()})
    errno.errorcode.clear()
    errno.errorcode.update({number: name for name, number in _LINUX.items()})
    os.strerror = posix.strerror = staticmethod(_strerror)


def renumber_subclasses() -> str:
    """For child/linux-errno.ts, at each start. Returns the address of OSError, and of what it must call from now on."""
    renumbered = {_to_linux[number]: subclass for number, subclass in _subclasses.items() if number in _to_linux}
    _subclasses.clear()
    _subclasses.update(renumbered)
    return f"{id(OSError)} {id(_make_error)}"
