"""Users can patch every client, collection and driver, and build every error."""

import inspect
import pickle
from unittest import mock

import pytest

from palette_maas import Error, errors, maas, palette, testbed
from palette_maas._calls import Calls
from palette_maas.driver import AsyncDriver, Driver
from palette_maas.pools import AsyncPoolDriver, PoolDriver

CLIENTS = [maas.Client, maas.AsyncClient, palette.Client, palette.AsyncClient]
KINDS = [*CLIENTS, Driver, AsyncDriver, PoolDriver, AsyncPoolDriver]


@pytest.fixture(autouse=True)
def environment(bed):
    with testbed.environment(bed):
        yield


def list_methods(instance):
    """Yields the collection's name, if there is one, and each method's name and function."""
    for name in dir(type(instance)):
        member = inspect.getattr_static(type(instance), name)
        if name.startswith("_"):
            continue
        if inspect.isfunction(member):
            yield None, name, member
        elif isinstance(getattr(instance, name), Calls):
            yield from ((name, method, function) for _, method, function in list_methods(getattr(instance, name)))


def find_owner(instance, collection):
    return getattr(instance, collection) if collection else instance


@pytest.mark.parametrize("kind", KINDS, ids=str)
def test_every_method_and_collection_can_be_patched_and_restored(kind):
    instance = kind.from_env()
    methods = list(list_methods(instance))
    assert len(methods) > (60 if kind in CLIENTS else 15)

    for collection, name, _ in methods:
        with mock.patch.object(find_owner(instance, collection), name) as stub:
            assert getattr(find_owner(instance, collection), name) is stub
        with mock.patch.object(instance, collection or name) as stub:
            assert getattr(instance, collection or name) is stub
        assert inspect.ismethod(getattr(find_owner(instance, collection), name))


@pytest.mark.parametrize("kind", KINDS, ids=str)
def test_autospec_is_awaitable_where_the_method_is(kind):
    fake = mock.create_autospec(kind, instance=True)
    wrong = []
    for collection, name, function in list_methods(kind.from_env()):
        original = inspect.unwrap(function)
        returns_awaitable = str(original.__annotations__.get("return")).startswith(("Operation[", "AsyncPages["))
        is_async = inspect.iscoroutinefunction(original) or ("Async" in kind.__name__ and returns_awaitable)
        if isinstance(getattr(find_owner(fake, collection), name), mock.AsyncMock) != is_async:
            wrong.append((collection, name))
    assert wrong == []


@pytest.mark.asyncio
async def test_stubs_of_an_async_client_return_their_values():
    fake = mock.create_autospec(maas.AsyncClient, instance=True)
    fake.machines.list.return_value = ["stubbed"]
    assert await fake.machines.list(status="Ready") == ["stubbed"]

    client = palette.AsyncClient.from_env()
    with mock.patch.object(client.clusters, "list", return_value=["stubbed"]):
        assert await client.clusters.list() == ["stubbed"]


def test_every_error_class_can_be_built_from_a_message():
    classes = [kind for kind in vars(errors).values() if isinstance(kind, type) and issubclass(kind, Error)]
    assert len(classes) > 15
    for kind in classes:
        for error in (kind("it is gone"), pickle.loads(pickle.dumps(kind("it is gone")))):
            assert (str(error), error.message, error.hint, error.status) == ("it is gone", "it is gone", None, None)
            assert error.code or kind is Error


@pytest.mark.parametrize("kind", KINDS, ids=str)
def test_assigning_a_key_names_the_way_to_rotate_it(kind):
    with pytest.raises(AttributeError, match="create a new"):
        kind.from_env().api_key = "a:b:c"
