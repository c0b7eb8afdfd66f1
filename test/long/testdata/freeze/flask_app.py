from typing import Optional

import requests
from flask import Flask, render_template_string
from flask_migrate import Migrate
from flask_sqlalchemy import SQLAlchemy
from sqlalchemy.orm import Mapped, mapped_column

app = Flask(__name__)
app.config["SQLALCHEMY_DATABASE_URI"] = "sqlite:////tmp/notes.db"
db = SQLAlchemy(app)
Migrate(app, db)


class Note(db.Model):
    id: Mapped[int] = mapped_column(primary_key=True)
    text: Mapped[Optional[str]]


@app.get("/note")
def show():
    return render_template_string("{{ note.text }}", note=Note.query.first())


@app.get("/")
def check():
    db.create_all()
    db.session.add(Note(text="<"))
    db.session.commit()
    return requests.get("http://localhost:8000/note").text
