"""Runs the generated queries."""

from abc import ABC, abstractmethod
from collections.abc import Iterator, Mapping
from dataclasses import dataclass
from typing import Any, Generic, TypeVar, cast

from ._codec import decode
from ._transport import Error
from ._types import Lineage, SearchPage

Result = TypeVar("Result")
Page = TypeVar("Page", Lineage, SearchPage)


@dataclass(frozen=True)
class Operation(Generic[Result]):
    """A field of Query, with the GraphQL types of its arguments and what is selected of it."""

    field: str
    result: type[Result]
    types: Mapping[str, str]
    selection: str


class Caller(ABC):
    """Turns operations into GraphQL documents, and their answers into dataclasses."""

    @abstractmethod
    def query(self, document: str, variables: Mapping[str, object] | None = None) -> dict[str, Any]:
        """Runs a document and returns its data."""

    def _call(self, operation: Operation[Result], /, **arguments: object) -> Result:
        # The query has only the arguments that are set, so a server need not know the others.
        variables = {name: value for name, value in arguments.items() if value is not None}
        declared = ", ".join(f"${name}: {operation.types[name]}" for name in variables)
        passed = ", ".join(f"{name}: ${name}" for name in variables)
        try:
            data = self.query(f"query({declared}) {{ {operation.field}({passed}) {operation.selection} }}", variables)
        except Error as error:
            if error.partial is not None:
                error.partial = decode(operation.result | None, error.partial.get(operation.field))
            raise
        return cast(Result, decode(operation.result, data[operation.field]))

    def _pages(self, operation: Operation[Page], /, **arguments: object) -> Iterator[Page]:
        while True:
            page = self._call(operation, **arguments)
            yield page
            more, after = _continuation(page)
            if not more:
                return
            if after is None or after == arguments["after"]:
                message = "the answer was truncated and cannot be continued; ask for less"
                raise Error("COMPLEXITY_LIMIT_EXCEEDED", message)
            arguments["after"] = after


def _continuation(page: Lineage | SearchPage) -> tuple[bool, str | None]:
    """Returns whether an answer goes on after a page, and the cursor if it can be continued."""
    if isinstance(page, SearchPage):
        return page.page_info.has_next_page, page.page_info.end_cursor
    return (True, page.truncated.after) if page.truncated else (False, None)
