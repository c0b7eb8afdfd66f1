"""What the lab knows about single projects. Names are normalized: lower case, with dashes."""

OPTIONAL_NATIVE = set(
    """
    aiohttp charset-normalizer coverage frozenlist markupsafe msgpack multidict propcache pymongo pyrsistent pyyaml
    simplejson sqlalchemy tornado watchdog websockets wrapt yarl zope-interface
    """.split()
)
"""These work without their C part, so their wheel for Linux serves as a pure one."""

STAND_INS = {
    "psycopg2": "2.7.7 2.8.6 2.9.11",
    "psycopg2-binary": "2.7.7 2.8.6 2.9.11",
    "psycopg-binary": "3.3.0",
    "psycopg-c": "3.3.0",
    "greenlet": "3.2.4",
    "hiredis": "3.3.0",
    "httptools": "0.7.1",
    "uvloop": "0.22.1",
    "watchfiles": "1.1.1",
}
"""The lab makes a wheel for these, in the version that is asked for, or else in one of these. Those of psycopg2 lead to the
lab's own version. The others are empty, because their users work without them."""

SOURCE_ONLY = {"psycopg2": "psycopg2-binary", "psycopg-c": "psycopg-binary"}
"""Stand-ins whose original has no wheel for Linux, and is compiled against libpq. Each with the project that has wheels."""

INSTEAD = {
    "asyncpg": "psycopg.AsyncConnection",
    "bcrypt": "hashlib.scrypt or werkzeug.security",
    "cryptography": "hashlib, hmac and secrets",
    "eventlet": "gunicorn's default worker",
    "gevent": "gunicorn's default worker",
    "lxml": "xml.etree.ElementTree or html.parser",
    "mysqlclient": "psycopg2 with PostgreSQL, or sqlite3",
    "orjson": "json",
    "pandas": "csv and statistics",
    "pillow": "pypng or SVG",
    "psutil": "the files of /proc",
    "ujson": "json",
    "uwsgi": "gunicorn",
}
"""Projects with native code, and what does their work here."""

EXPORT_COMMANDS = {
    "poetry": "poetry self add poetry-plugin-export\n  poetry export --without-hashes -o requirements.txt",
    "uv": "uv export --no-dev --no-hashes --no-emit-project -o requirements.txt",
}
"""Package managers that need native code, and how they write their locked versions for pip. No version is offered, or pip
would backtrack for minutes to a Poetry that does not start."""

MISSING_DEPENDENCIES = {
    "django": ("<4.2", ["legacy-cgi", "setuptools<81"]),
    "gunicorn": ("<21", ["setuptools<81"]),
}
"""Versions that import what an older Python or its image had, and the packages that have it now."""

OLDEST_WORKING = {
    "django": "3.2",
    "pydantic": "1.10.25",
}
"""Older versions of these fail in this Python, so pip is not offered them."""

FAILING = {
    "fastapi": ("0.100", "0.105"),  # with the pydantic below
    "httpcore": ("0.17.1", "1.0.8"),
    "httpx": ("0.24", "0.25.1"),  # it needs such an httpcore
    "pydantic": ("2", "2.14"),  # its core has no wheel for WebAssembly
    "sqlalchemy": ("2", "2.0.41"),
    "typing-extensions": ("4.4", "4.12.2"),
}
"""The first version that fails in this Python, wholly or in part, and the first that works again. pins.py moves such a pin."""
