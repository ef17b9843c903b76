"""Finds the route that a web framework has chosen for a request, without importing any framework.

Routes keep the framework's syntax for placeholders, which the server understands.
"""

import sys
from collections.abc import Mapping
from typing import Any


def wsgi_path(environ: Mapping[str, Any], key: str) -> str:
    """Returns a part of the path, whose bytes WSGI passes as Latin-1."""
    return str(environ.get(key, "")).encode("latin-1", "replace").decode(errors="replace")


def wsgi_route(environ: Mapping[str, Any]) -> str | None:
    """Returns the route of Flask or Django. Flask has it only until the application returns."""
    if (request := environ.get("werkzeug.request")) is not None:
        route = getattr(getattr(request, "url_rule", None), "rule", None)
    else:
        route = _django_route(wsgi_path(environ, "PATH_INFO"))
    return None if route is None else wsgi_path(environ, "SCRIPT_NAME") + route


def asgi_route(scope: Mapping[str, Any]) -> str | None:
    """Returns the route of FastAPI, Starlette or Django, once the application has handled the request."""
    path: str = scope["path"]
    if "router" not in scope:
        root: str = scope.get("root_path", "")
        route = _django_route(path.removeprefix(root))
        return None if route is None else root + route

    # A route may know only the end of the path. The prefixes of mounts and routers come before that.
    matched: Any = scope.get("route")
    if not hasattr(matched, "path_regex") or not hasattr(matched, "endpoint"):
        return None
    parameters = {name: str(value) for name, value in scope.get("path_params", {}).items()}
    own = [parameters.pop(name, "") for name in matched.param_convertors]
    segments = path.split("/")
    prefix = segments[: len(segments) - "".join([matched.path_format, *own]).count("/")]
    placeholders = {value: "{" + name + "}" for name, value in parameters.items() if value}
    return "/".join(placeholders.get(segment, segment) for segment in prefix) + str(matched.path_format)


def _django_route(path: str) -> str | None:
    urls = sys.modules.get("django.urls")
    if urls is None:
        return None
    try:
        return "/" + str(urls.resolve(path).route).removeprefix("^")
    except Exception:  # no route matches, or Django is imported but serves nothing
        return None
