"""Converts between dataclasses and the JSON of the API."""

import dataclasses
import json
from collections.abc import Callable, Mapping, Sequence
from datetime import datetime
from functools import cache
from typing import Any, get_args, get_origin


@cache
def _wire_name(attribute: str) -> str:
    if attribute == "typename":
        return "__typename"
    first, *rest = attribute.split("_")
    return first + "".join(word.capitalize() for word in rest)


def encode(value: object) -> bytes:
    """Returns a value as JSON. Attributes that are None are left out, so that the server's defaults apply."""
    return json.dumps(value, default=_to_json, separators=(",", ":"), allow_nan=False).encode()


def _to_json(value: object) -> object:
    if isinstance(value, datetime):
        if value.utcoffset() is None:
            raise ValueError(f"the time {value} has no time zone")
        return value.isoformat()
    if dataclasses.is_dataclass(value):
        attributes = ((f.name, getattr(value, f.name)) for f in dataclasses.fields(value))
        return {_wire_name(name): v for name, v in attributes if v is not None}
    if isinstance(value, Mapping):
        return dict(value)
    if isinstance(value, Sequence) and not isinstance(value, bytes | bytearray):
        return list(value)
    raise TypeError(f"a value of type {type(value).__name__} cannot be sent as JSON")


def decode(annotation: Any, value: Any) -> Any:
    """Converts parsed JSON to a type. Unknown fields are ignored, and unknown values of enums are kept."""
    return _decoder(annotation)(value)


@cache
def _decoder(annotation: Any) -> Callable[[Any], Any]:
    arguments = get_args(annotation)
    if type(None) in arguments:
        present = _decoder(arguments[0])
        return lambda value: None if value is None else present(value)
    if get_origin(annotation) is list:
        element = _decoder(arguments[0])
        return lambda values: [element(value) for value in values]
    if isinstance(annotation, type) and dataclasses.is_dataclass(annotation):
        fields: list[Any] = list(dataclasses.fields(annotation))
        parts = [(f.name, _wire_name(f.name), _decoder(f.type)) for f in fields]
        return lambda value: annotation(**{name: convert(value[key]) for name, key, convert in parts if key in value})
    if annotation is datetime:
        return datetime.fromisoformat
    return lambda value: value
