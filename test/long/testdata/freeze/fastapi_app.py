from typing import Annotated, Optional

import httpx
import sqlalchemy.orm
from fastapi import FastAPI, Header, Query
from pydantic import BaseModel

app = FastAPI()


class Item(BaseModel):
    count: int
    note: Optional[str] = None


@app.post("/items", response_model=Item)
def multiply(item: Item, x_note: Annotated[str | None, Header()] = None, factor: int = Query(1, alias="by", gt=0)):
    with sqlalchemy.orm.Session(sqlalchemy.create_engine("sqlite://")) as session:
        return Item(count=session.scalar(sqlalchemy.select(sqlalchemy.literal(item.count) * factor)), note=x_note)


@app.get("/")
async def check():
    async with httpx.AsyncClient(base_url="http://localhost:8000") as client:
        good = await client.post("/items?by=7", json={"count": "6"}, headers={"x-note": "a"})
        bad = await client.post("/items?by=0", json={"count": 1})
        return [good.json(), bad.status_code, (await client.get("/openapi.json")).status_code]
