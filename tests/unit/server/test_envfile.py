"""Tests for writing MinIO's environment file: a value is rejected unless both systemd and MinIO would read it back unchanged."""

from __future__ import annotations

import pytest
from hypothesis import given
from hypothesis import strategies as st

from ansible_collections.oracle1.minio.plugins.module_utils._common import envfile

VALUES = st.text(st.characters(codec="utf-8"), max_size=40) | st.text(
    "'\"\\ $`#;=a\t\n", max_size=8
)

# Lines of an environment file, each with the value that systemd 252 read from it (recorded with systemd-run --property=EnvironmentFile=... env).
SYSTEMD = [
    ("A=b", {"A": "b"}),
    ("A= b  c  ", {"A": "b  c"}),
    ("A='b # c'", {"A": "b # c"}),
    ("A=b # c", {"A": "b # c"}),
    ("# A=b\n; B=c\nC=d", {"C": "d"}),
    ("# A=b\\\nB=c\nC=d", {"C": "d"}),
    ('A="b\\"c\\$d\\\\e\\f"', {"A": 'b"c$d\\e\\f'}),
    ("A='b\\c'", {"A": "b\\c"}),
    ("A=b\\c", {"A": "bc"}),
    ("A=b\\\nc", {"A": "bc"}),
    ("A='b'c", {"A": "bc"}),
    ("A='b''c'", {"A": "bc"}),
    ("A=b'c'", {"A": "b'c'"}),
    ("A=$HOME", {"A": "$HOME"}),
    ("A='b\nc'", {"A": "b\nc"}),
    ("A=1\nA=2", {"A": "2"}),
    ("A=", {"A": ""}),
    ("1A=b\nB", {}),
]

SERVER = [
    ("A=b", {"A": "b"}),
    ("export A=b", {"A": "b"}),
    ("A='b'", {"A": "b"}),
    ('A="b"', {"A": "b"}),
    ("A='b\"", {"A": "'b\""}),
    ("A='b\\c'", {"A": "b\\c"}),
    ("A=b\\c", {"A": "b\\c"}),
    ("# A=b\n\n A=c ", {"A": "c"}),
    ("A=b=c", {"A": "b=c"}),
]

LINES = [
    ("http://minio{1...3}:9000/mnt/minio/drive1", "A=http://minio{1...3}:9000/mnt/minio/drive1"),
    ("", "A=''"),
    ("two words", "A='two words'"),
    ("$HOME", "A='$HOME'"),
    ("a#b", "A='a#b'"),
    ("back\\slash", "A='back\\slash'"),
    ('say "hi"', "A='say \"hi\"'"),
    ("it's", 'A="it\'s"'),
    ('it\'s "a" name', 'A=it\'s "a" name'),
    (True, "A=on"),
    (False, "A=off"),
    (9000, "A=9000"),
]


@pytest.mark.parametrize(("text", "found"), SYSTEMD)
def test_env_file_parser_reads_the_same_values_as_systemd(text: str, found: dict[str, str]) -> None:
    assert envfile.parse_systemd(text) == found


@pytest.mark.parametrize(("text", "found"), SERVER)
def test_parser_that_mimics_minio_strips_quotes_but_ignores_escapes(
    text: str, found: dict[str, str]
) -> None:
    assert envfile.parse_server(text) == found


@pytest.mark.parametrize(("value", "line"), LINES)
def test_env_file_values_are_quoted_as_their_characters_require(value: object, line: str) -> None:
    assert envfile.render({"A": value}) == [line]


def test_variable_with_a_null_value_is_left_out_of_the_env_file() -> None:
    assert envfile.render({"B": 1, "A": None, "C": 2}) == ["B=1", "C=2"]


@given(st.dictionaries(st.from_regex(r"\A[A-Z][A-Z0-9_]{0,8}\Z"), VALUES, max_size=4))
def test_env_file_value_is_rejected_unless_systemd_and_minio_both_read_it_back_unchanged(
    variables: dict[str, str],
) -> None:
    try:
        text = "\n".join(envfile.render(variables)) + "\n"
    except envfile.UnwritableError as error:
        assert any(name in str(error) for name in variables)
        return
    assert envfile.parse_systemd(text) == variables
    assert envfile.parse_server(text) == variables


@given(
    st.text(
        st.characters(codec="ascii", exclude_categories=["Cc"], exclude_characters="'"), max_size=40
    )
)
def test_env_file_accepts_any_printable_ascii_value_without_a_single_quote(value: str) -> None:
    assert envfile.parse_systemd(envfile.render({"A": value})[0]) == {"A": value}


@pytest.mark.parametrize("value", ["line\nbreak", "it's \\$ both", "'\" first", "bell\a"])
def test_error_for_an_unsupported_env_value_names_the_variable_but_not_the_value(
    value: str,
) -> None:
    with pytest.raises(envfile.UnwritableError) as refused:
        envfile.render({"MINIO_SITE_NAME": value})
    assert "MINIO_SITE_NAME" in str(refused.value)
    assert value not in str(refused.value)


def test_secrets_are_fully_masked_in_logs_even_if_one_contains_another() -> None:
    variables = {
        "MINIO_ROOT_USER": "root-name",
        "MINIO_ROOT_PASSWORD": "hidden-word",
        "MINIO_AUDIT_WEBHOOK_AUTH_TOKEN_x": "hidden-word-2",
        "MINIO_SITE_NAME": "rack4",
        "MINIO_KMS_SECRET_KEY_FILE": "/etc/minio/kms.key",
        "MINIO_X_TOKEN": "ab",
    }
    log = "root-name said hidden-word-2 then hidden-word in rack4 from /etc/minio/kms.key, ab"
    assert envfile.mask(log, envfile.secrets_of(variables)) == (
        "******** said ******** then ******** in rack4 from /etc/minio/kms.key, ab"
    )


def test_reserved_and_non_minio_environment_variables_are_rejected_in_one_error() -> None:
    own = {"MINIO_ROOT_USER": "a", "MINIO_VOLUMES": None}
    settings = {"MINIO_VOLUMES": "/mnt", "MINIO_NOTIFY_NATS_ENABLE_ours": True, "_MINIO_X": "b"}
    assert envfile.lines(own, settings) == [
        "MINIO_ROOT_USER=a",
        "MINIO_VOLUMES=/mnt",
        "MINIO_NOTIFY_NATS_ENABLE_ours=on",
        "_MINIO_X=b",
    ]
    with pytest.raises(ValueError, match="two pools") as raised:
        envfile.lines(
            own, {"MINIO_ROOT_USER": "b", "MINIO_CONFIG": "c", "PATH": "d"}, ["two pools"]
        )
    assert str(raised.value).split("; ")[1::2] == [
        "MINIO_ROOT_USER is written by this role",
        "MINIO_CONFIG is written by this role",
        "PATH is not a MINIO_ variable",
    ]
