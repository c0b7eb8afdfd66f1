"""The standard library in a container. python.test.ts runs it there."""

import asyncio
import concurrent.futures
import getpass
import hashlib
import multiprocessing
import os
import platform
import shutil
import socket
import sqlite3
import subprocess
import sys
import tempfile
import threading
import time
import unittest
from datetime import datetime
from pathlib import Path
from zoneinfo import ZoneInfo


def open_first_pipe_slowly():
    """Pyodide calls Python from JavaScript to make a class for the first array. No time slice can end there."""

    def compute(*_):
        end = time.monotonic() + 0.03
        while time.monotonic() < end:
            pass

    sys.setprofile(lambda frame, event, _: event == "call" and compute())
    os.pipe()
    sys.setprofile(None)


class Files(unittest.TestCase):
    def test_sees_what_another_process_changes(self):
        os.system("mkdir /tmp/a /tmp/b; echo 1 > /tmp/a/f; echo 2 > /tmp/b/f; ln -s a /tmp/link")
        self.assertEqual(Path("/tmp/link/f").read_text(), "1\n")
        os.system("rm /tmp/link; ln -s b /tmp/link")
        self.assertEqual(Path("/tmp/link/f").read_text(), "2\n")

    def test_copies_and_removes_trees(self):
        with tempfile.TemporaryDirectory() as folder:
            os.mkdir(f"{folder}/한글")
            for number in range(40):
                os.mkdir(f"{folder}/한글/{number}")
            Path(folder, "한글/39/big").write_bytes(b"x" * 3_000_000)
            shutil.copytree(f"{folder}/한글", f"{folder}/copy")
            with open(f"{folder}/copy/39/big", "rb", buffering=0) as file:
                self.assertEqual(len(file.read(4_000_000)), 3_000_000)
        self.assertFalse(os.path.exists(folder))

    def test_has_sqlite(self):
        with sqlite3.connect("/tmp/a.db") as database:
            database.executescript("create table t(a); insert into t values (7)")
        database.close()
        self.assertEqual(subprocess.getoutput("head -c 6 /tmp/a.db"), "SQLite")

    def test_can_not_write_to_a_read_only_mount(self):
        self.assertRaisesRegex(OSError, "Read-only file system", open, "/app/new", "w")

    def test_can_not_reach_the_machine(self):
        import js

        self.assertFalse(js.process.permission.has("fs.read", "/etc/hostname"))
        self.assertFalse(js.process.permission.has("child"))


class Threads(unittest.TestCase):
    def test_a_thread_that_computes_lets_others_run(self):
        stop = []
        thread = threading.Thread(target=lambda: exec("while not stop: len(stop)", {"stop": stop}))
        thread.start()
        time.sleep(0.01)
        stop.append(1)
        thread.join()

    def test_each_has_its_own_locals(self):
        local = threading.local()

        def mark(number):
            was_there, local.number = hasattr(local, "number"), number
            time.sleep(0.001)
            return was_there, local.number

        for number in range(3):
            with concurrent.futures.ThreadPoolExecutor(1) as pool:
                self.assertEqual(pool.submit(mark, number).result(), (False, number))


class Network(unittest.TestCase):
    def test_asyncio_serves_and_connects(self):
        async def echo(reader, writer):
            writer.write(await reader.read())
            writer.close()

        async def ask():
            async with await asyncio.start_server(echo, "127.0.0.1", 9000):
                reader, writer = await asyncio.open_connection("localhost", 9000)
                writer.write(b"x" * 1_000_000)
                writer.write_eof()
                answer = await reader.read()
                writer.close()
                return await asyncio.to_thread(len, answer)

        self.assertEqual(asyncio.run(ask()), 1_000_000)

    def test_asyncio_times_out(self):
        with self.assertRaises(TimeoutError):
            asyncio.run(asyncio.wait_for(asyncio.Event().wait(), 0.01))

    def test_errors(self):
        self.assertRaises(ConnectionRefusedError, socket.create_connection, ("127.0.0.1", 1))
        self.assertRaises(socket.gaierror, socket.gethostbyname, "nobody")
        with socket.create_server(("", 9001)), socket.create_connection(("localhost", 9001), 5) as client:
            self.assertRaisesRegex(OSError, "in use", socket.create_server, ("", 9001))
            client.settimeout(0.01)
            self.assertRaises(TimeoutError, client.recv, 1)

    def test_udp(self):
        with socket.socket(type=socket.SOCK_DGRAM) as own:
            own.bind(("", 5000))
            own.sendto(b"hi", ("127.0.0.1", 5000))
            self.assertEqual(own.recvfrom(9), (b"hi", ("127.0.0.1", 5000)))


class Processes(unittest.TestCase):
    def test_is_a_process_of_the_container(self):
        self.assertEqual((platform.node(), getpass.getuser()), (os.environ["HOSTNAME"], "root"))
        self.assertEqual(socket.gethostbyname(socket.gethostname()), subprocess.getoutput("hostname -i"))
        self.assertEqual(time.localtime().tm_gmtoff, 0)
        self.assertEqual(datetime(2020, 1, 1, tzinfo=ZoneInfo("Asia/Seoul")).tzname(), "KST")

    def test_runs_others(self):
        done = subprocess.run("cat; echo oops >&2; exit 3", shell=True, input=b"x" * 300_000, capture_output=True)
        self.assertEqual((done.returncode, len(done.stdout), done.stderr), (3, 300_000, b"oops\n"))
        self.assertRaises(FileNotFoundError, subprocess.run, ["nothing"])
        self.assertEqual(subprocess.check_output(["paste", "-s"], input=b"a\nb\n"), b"a\tb\n")  # has no file
        self.assertRaises(subprocess.TimeoutExpired, subprocess.run, ["sleep", "100"], timeout=0.05)

    def test_says_that_it_can_not_fork(self):
        self.assertRaisesRegex(OSError, "can't fork", os.fork)
        self.assertRaisesRegex(OSError, "can't fork", multiprocessing.Process().start)
        self.assertRaisesRegex(OSError, "can't fork", multiprocessing.Pool)

    def test_survives_endless_recursion(self):
        class Endless:
            def __repr__(self):
                return repr(self)

        self.assertRaises(RecursionError, repr, Endless())

    def test_hashes_passwords(self):
        self.assertEqual(hashlib.pbkdf2_hmac("sha1", b"password", b"salt", 2).hex()[:16], "ea6c014dc72d6f8c")  # RFC 6070


open_first_pipe_slowly()
unittest.main()
