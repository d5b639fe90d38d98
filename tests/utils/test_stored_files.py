"""Limits, encodings and format versions shared by all readers."""

import bz2
import gzip
import lzma
import zipfile

import pytest

from ringlab.utils import stored_files
from ringlab.utils.stored_files import MAX_DEPTH, FileTooLarge, NewerVersion, parse_json, read_json, save_json
from ringlab.verdicts import BadInput


@pytest.fixture
def path(tmp_path):
    return tmp_path / "file.json"


@pytest.mark.parametrize("encoding", ["utf-8", "utf-8-sig", "utf-16", "utf-32", "cp1252"])
def test_common_encodings_read_alike(path, encoding):
    path.write_bytes('{\r\n"name": "Zoë"}\r\n'.encode(encoding))
    assert read_json(path, "report", version=1) == {"name": "Zoë"}


@pytest.mark.parametrize("encoding", ["utf-16-le", "utf-16-be", "utf-32-le", "utf-32-be"])
@pytest.mark.parametrize("text", ['{"a": 1}', "名前,ID\nZoë,1"])
def test_wide_text_without_a_byte_order_mark_is_refused(path, encoding, text):
    path.write_bytes(text.encode(encoding))
    with pytest.raises(BadInput, match="byte order mark"):
        stored_files.read_text(path)


@pytest.mark.parametrize("text", ["", "é", "a;ü\n1;2", "log\0\0\0\0\0\0 goes on", '<?xml encoding="koi8-r"?> é'])
@pytest.mark.parametrize("encoding", ["utf-8", "utf-8-sig", "cp1252"])
def test_short_and_odd_texts_are_read_as_written(encoding, text):
    assert stored_files.decode(text.encode(encoding)) == text


@pytest.mark.parametrize(
    "content",
    [
        "Name\nÁlvaro Núñez\nGarcí".encode()[:-1],
        "Name\nJürgen Müller\n".encode("cp850"),
        "名前\n山田　太郎\n".encode("shift_jis"),
        "Name\nJosé".encode("utf-8-sig")[:-1],
        "名前\n山田太郎".encode("utf-16")[:-1],
        b'<?xml version="1.0" encoding="koi8-r"?>\x81',
    ],
)
def test_text_in_none_of_the_stated_encodings_is_refused(content):
    with pytest.raises(BadInput, match=r"roster\.csv .*UTF-8"):
        stored_files.decode(content, "roster.csv")


@pytest.mark.parametrize("compress", [gzip.compress, bz2.compress, lzma.compress])
def test_a_compressed_file_is_named_whatever_it_is_called(path, compress):
    path.write_bytes(compress(b"size,time\n" * 100))
    with pytest.raises(BadInput, match="is compressed"):
        stored_files.read_text(path)


def test_a_workbook_is_to_be_saved_as_csv(path):
    with zipfile.ZipFile(path, "w", zipfile.ZIP_DEFLATED) as workbook:
        workbook.writestr("xl/workbook.xml", "<workbook/>")
    with pytest.raises(BadInput, match="CSV"):
        stored_files.read_text(path)


def test_the_size_limit_is_exact(path):
    path.write_text("[12]")
    assert read_json(path, "report", max_bytes=4) == [12]
    with pytest.raises(FileTooLarge):
        read_json(path, "report", max_bytes=3)


def test_the_nesting_limit_is_exact():
    assert parse_json("[" * MAX_DEPTH + "]" * MAX_DEPTH, "text")
    for depth in (MAX_DEPTH + 1, 100_000):
        with pytest.raises(BadInput, match="nested more than 64"):
            parse_json('{"a":' * depth + "1" + "}" * depth, "text")


@pytest.mark.parametrize(
    ("text", "reason"), [(" ", "empty"), ("{", "line 1"), ("9" * 101, "digits"), ('{"version": true}', "version")]
)
def test_the_error_names_the_cause(path, text, reason):
    path.write_text(text)
    with pytest.raises(BadInput, match=f"is not a valid report: .*{reason}"):
        read_json(path, "report", version=1)


def test_a_newer_file_is_neither_read_nor_overwritten(path):
    save_json(path, {"a": 1}, "report", version=1)
    save_json(path, {"a": 2}, "report", version=2)
    with pytest.raises(NewerVersion):
        read_json(path, "report", version=1)
    with pytest.raises(NewerVersion):
        save_json(path, {"a": 3}, "report", version=1)
    assert read_json(path, "report", version=2) == {"version": 2, "a": 2}
