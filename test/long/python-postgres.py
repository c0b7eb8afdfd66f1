"""psycopg2 and psycopg with the lab's PostgreSQL. python.test.ts runs it in a container."""

import asyncio
import io
import os
import unittest

import psycopg
import psycopg2
import psycopg2.errorcodes
import psycopg2.extras
import psycopg2.pool
import sqlalchemy

URL = f"postgresql://postgres:secret@{os.environ['DATABASE']}/postgres"


class Psycopg2(unittest.TestCase):
    def setUp(self):
        self.connection = psycopg2.connect(URL)
        self.addCleanup(self.connection.close)
        self.cursor = self.connection.cursor()
        self.cursor.execute("create table notes (id serial primary key, text text, more jsonb)")

    def test_quotes_values(self):
        text = "o'한\\%s"
        self.cursor.execute("insert into notes (text, more) values (%s, %s)", (text, psycopg2.extras.Json({"a": "'"})))
        with self.connection.cursor(cursor_factory=psycopg2.extras.RealDictCursor) as cursor:
            cursor.execute("select * from notes where id in %s", [(1, 2)])
            self.assertEqual(cursor.fetchall(), [{"id": 1, "text": text, "more": {"a": "'"}}])

    def test_inserts_many_and_copies(self):
        psycopg2.extras.execute_values(self.cursor, "insert into notes (text) values %s", [("a",), ("b%",)])
        self.cursor.copy_from(io.StringIO("c\n"), "notes", columns=["text"])
        self.cursor.copy_expert("copy notes (text) to stdout", copied := io.StringIO())
        self.assertEqual(copied.getvalue(), "a\nb%\nc\n")
        self.cursor.callproc("upper", ["a"])
        self.assertEqual(next(self.cursor), ("A",))

    def test_names_errors(self):
        with self.assertRaises(psycopg2.IntegrityError) as caught:
            self.cursor.execute("insert into notes (id) values (1), (1)")
        self.assertEqual((caught.exception.pgcode, psycopg2.errorcodes.UNIQUE_VIOLATION), ("23505", "23505"))


class Others(unittest.TestCase):
    def test_a_wrong_password(self):
        with self.assertRaisesRegex(psycopg2.OperationalError, "password authentication failed"):
            psycopg2.connect(host=os.environ["DATABASE"], user="postgres", password="wrong")

    def test_a_pool_gives_its_connection_again(self):
        pool = psycopg2.pool.SimpleConnectionPool(1, 1, URL)
        first = pool.getconn()
        self.assertRaises(psycopg2.pool.PoolError, pool.getconn)
        pool.putconn(first)
        self.assertIs(pool.getconn(), first)
        pool.closeall()

    def test_psycopg_prepares_statements(self):
        with psycopg.connect(URL) as connection:
            answers = [connection.execute("select %s::int + 1", [n], binary=True).fetchone()[0] for n in range(8)]
        self.assertEqual(answers, list(range(1, 9)))

    def test_psycopg_with_asyncio(self):
        async def ask():
            async with await psycopg.AsyncConnection.connect(URL) as connection:
                return await (await connection.execute("select 7")).fetchone()

        self.assertEqual(asyncio.run(ask()), (7,))

    def test_sqlalchemy(self):
        for driver in "psycopg2", "psycopg":
            engine = sqlalchemy.create_engine(URL.replace(":", f"+{driver}:", 1))
            with engine.connect() as connection:
                self.assertEqual(connection.scalar(sqlalchemy.select(sqlalchemy.literal("it's"))), "it's")
            engine.dispose()


unittest.main()
