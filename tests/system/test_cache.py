"""The user's cache."""

import os
import shutil
import subprocess
import sys
from concurrent.futures import ThreadPoolExecutor
from functools import partial
from pathlib import Path

import pytest

from quorate.system import cache
from quorate.system.cache import cache_disabled, cache_folder, cache_key, content_key, load, load_as, store, store_value

KEY = cache_key("a", versioned=False)


def entry(key: str = KEY) -> Path:
    return cache_folder() / "entries" / key


def test_what_is_stored_is_loaded_and_private():
    assert load(KEY) is None
    store(KEY, b"result")
    assert load(KEY) == b"result"
    assert (entry().stat().st_mode & 0o777, entry().parent.stat().st_mode & 0o777) == (0o600, 0o700)


def test_keys_tell_parts_apart():
    assert len({cache_key("ab", "c"), cache_key("a", "bc"), cache_key("ab", "c", versioned=False)}) == 3


@pytest.mark.parametrize("damage", [lambda b: b"", lambda b: b[:-1], lambda b: b[:-1] + b"x"])
def test_a_damaged_entry_is_ignored_and_replaced(damage):
    store(KEY, b"result")
    entry().write_bytes(damage(entry().read_bytes()))
    assert load(KEY) is None
    store(KEY, b"result")
    assert load(KEY) == b"result"


def test_an_entry_under_another_key_is_ignored():
    store(KEY, b"result")
    entry().rename(entry(cache_key("b")))
    assert load(cache_key("b")) is None


def test_a_folder_that_cannot_be_written_is_no_error(tmp_path, monkeypatch):
    (tmp_path / "file").touch()
    monkeypatch.setenv("QUORATE_CACHE_DIR", str(tmp_path / "file"))
    store(KEY, b"result")
    assert load(KEY) is None


def test_a_write_that_fails_leaves_no_file():
    entry().mkdir(parents=True)
    entry().parent.chmod(0o700)
    store(KEY, b"result")
    assert (load(KEY), os.listdir(entry().parent)) == (None, [KEY])


def test_a_folder_that_others_can_write_is_not_trusted():
    store(KEY, b"result")
    entry().parent.chmod(0o777)
    assert load(KEY) is None


def test_a_disabled_cache_is_neither_read_nor_written():
    store(KEY, b"old")
    with cache_disabled():
        assert load(KEY) is None
        store(KEY, b"new")
        assert load(KEY) == b"new"
    assert load(KEY) == b"old"


def test_readers_see_whole_entries_while_others_write():
    contents = [bytes([number]) * 100_000 for number in range(40)]
    with ThreadPoolExecutor(4) as pool:
        assert set(pool.map(lambda content: store(KEY, content) or load(KEY), contents)) <= set(contents)


def test_the_entries_that_were_not_used_for_the_longest_time_are_removed(monkeypatch):
    used, unused, new = map(cache_key, "abc")
    for second, key in enumerate((used, unused)):
        store(key, b"x" * 10_000)
        os.utime(entry(key), (second, second))
    load(used)
    monkeypatch.setattr(cache, "MAX_CACHE_BYTES", 29_000)
    os.utime(entry("pruned"), (0, 0))
    store(new, b"x" * 10_000)
    assert [entry(key).exists() for key in (used, unused, new)] == [True, False, True]


def test_the_version_changes_with_a_data_file_and_not_with_the_place(tmp_path):
    def version(folder: Path, data: str) -> str:
        (folder / "system").mkdir(parents=True)
        shutil.copy(cache.__file__, folder / "system")
        (folder / "entry.yaml").write_text(data)
        script = f"import runpy; print(runpy.run_path({str(folder / 'system/cache.py')!r})['code_version']())"
        return subprocess.check_output([sys.executable, "-c", script], text=True)

    assert version(tmp_path / "a", "1") == version(tmp_path / "b", "1") != version(tmp_path / "c", "2")


def test_the_key_of_values_follows_their_content_and_not_their_identity():
    shared = {"a": [1]}
    assert content_key([shared, shared], {"x", "y"}) == content_key([{"a": [1]}, {"a": [1]}], {"y", "x"})
    different = [partial(load, "a"), partial(load, "b"), partial(store, "a"), Path("a"), Path("b"), b"a"]
    assert len({*map(content_key, different)} - {None}) == len(different)


def test_what_has_hidden_state_has_no_key():
    assert content_key(lambda: KEY) is None


def test_a_value_of_another_type_is_ignored():
    store_value(KEY, {"a": 1})
    assert (load_as(dict[str, int], KEY), load_as(list[int], KEY)) == ({"a": 1}, None)
