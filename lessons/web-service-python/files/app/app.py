import os
import socket

import psycopg
from flask import Flask

app = Flask(__name__)
visits_here = 0


def connect():
    return psycopg.connect(host=os.environ["DB_HOST"], user="postgres", password=os.environ["DB_PASSWORD"])


with connect() as db:
    db.execute("CREATE TABLE IF NOT EXISTS visits (pod text)")


@app.get("/")
def visit():
    global visits_here
    visits_here += 1
    pod = socket.gethostname()
    with connect() as db:
        db.execute("INSERT INTO visits VALUES (%s)", [pod])
        total = db.execute("SELECT count(*) FROM visits").fetchone()[0]
    return f"{pod}: variable {visits_here}, database {total}\n"


@app.get("/ready")
def ready():
    return "ok\n"
