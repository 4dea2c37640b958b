# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Tests for the client's retries and its handling of error responses."""

from __future__ import annotations

import pytest

from ansible_collections.oracle1.minio.plugins.module_utils._api.errors import (
    NotMinIO,
    Rejected,
    Unreachable,
)


@pytest.mark.parametrize("first", [429, 500, 502, 503, 504, 0])
@pytest.mark.parametrize("method", ["GET", "PUT"])
def test_request_is_retried_after_a_transient_http_error_or_a_dropped_connection(
    answers, first, method
):
    client, seen = answers(first, first, 200)
    assert client.admin(method, "x").json() == {}
    assert seen == [f"{method} /minio/admin/v3/x"] * 3
    assert sum(client.requests.values()) == 3


@pytest.mark.parametrize("status", [400, 403, 404, 409, 501, 301])
def test_request_is_not_retried_after_a_permanent_http_error(answers, status):
    client, seen = answers(status, body=b'{"Code": "SomeCode", "Message": "some reason"}')
    with pytest.raises(Rejected) as caught:
        client.admin("GET", "x", attempt="look")
    assert (caught.value.code, caught.value.status, len(seen)) == ("SomeCode", status, 1)
    assert str(caught.value) == f"cannot look: some reason (SomeCode, HTTP {status})"


@pytest.mark.parametrize(("first", "error"), [(0, Unreachable), (500, Rejected), (502, Rejected)])
def test_non_idempotent_request_is_retried_only_if_it_was_not_processed(answers, first, error):
    client, seen = answers(first, 200)
    with pytest.raises(error):
        client.admin("PUT", "add-service-account", body={}, repeatable=False)
    assert len(seen) == 1
    client, seen = answers(503, 200)
    client.admin("PUT", "add-service-account", body={}, repeatable=False)
    assert len(seen) == 2


def test_request_fails_after_the_configured_number_of_retries(answers):
    client, seen = answers(503, 503, 503, retries=2)
    with pytest.raises(Rejected):
        client.s3("GET", "bucket")
    assert len(seen) == 3


@pytest.mark.parametrize(
    ("body", "code", "message"),
    [
        (b"<Error><Code>A</Code><Message>b</Message></Error>", "A", "b"),
        (b'{"Code": "A", "Message": "b"}', "A", "b"),
        (b"<html>Bad gateway", "HTTP400", "<html>Bad gateway"),
        (b"", "HTTP400", "the server gave no reason"),
        (b"{", "HTTP400", "{"),
    ],
)
def test_xml_json_and_malformed_error_bodies_are_parsed(answers, body, code, message):
    client, _seen = answers(400, body=body)
    with pytest.raises(Rejected) as caught:
        client.s3("GET", "bucket")
    assert (caught.value.code, caught.value.reason) == (code, message)


@pytest.mark.parametrize(
    ("query", "line"),
    [
        ({"lifecycle": ""}, "GET /bucket?lifecycle="),
        ({"name": "a/b c&d=é~"}, "GET /bucket?name=a%2Fb%20c%26d%3D%C3%A9~"),
        ({"b": "2", "a": "1"}, "GET /bucket?a=1&b=2"),
        (None, "GET /bucket"),
    ],
)
def test_query_string_is_url_encoded_once(answers, query, line):
    client, seen = answers(200)
    client.s3("GET", "bucket", query)
    assert seen == [line]


PAGE = b"<!DOCTYPE html>\n<html><head><title>\n Sign in here</title></head><body><br></body></html>"
CALLS = {
    "s3": lambda client: client.s3("GET", "bucket", {"versioning": ""}, attempt="look"),
    "json": lambda client: client.admin("GET", "info", attempt="look").json(),
    "encrypted": lambda client: client.admin("GET", "list-users", decrypted=True, attempt="look"),
}


@pytest.mark.parametrize("call", CALLS)
@pytest.mark.parametrize(
    ("status", "body", "words"),
    [
        (200, PAGE, "Sign in here"),
        (302, PAGE, "Sign in here"),
        (200, b"<html><title>Sign in</title><p/></html>", "Sign in"),
        (200, b"Please\n  sign in.", "Please sign in."),
    ],
)
def test_error_quotes_the_response_if_the_endpoint_is_not_a_minio_api(
    answers, call, status, body, words
):
    client, seen = answers(status, body=body)
    with pytest.raises(NotMinIO, match="not a MinIO API response") as caught:
        CALLS[call](client)
    said = str(caught.value)
    assert said.startswith("cannot look: http://127.0.0.1:") and repr(words) in said
    assert "port 9000" in said
    assert len(seen) == 1


def test_error_message_quotes_the_title_of_an_html_error_page(answers):
    client, _seen = answers(
        413, body=b"<html><title>413 Request Entity Too Large</title><br></html>"
    )
    with pytest.raises(Rejected, match="413 Request Entity Too Large"):
        client.s3("PUT", "bucket")


@pytest.mark.parametrize(
    "body", [b"", b"<a/>", b'{"Version": "x"}', b"<?xml version='1.0'?><a></a>"]
)
def test_valid_s3_response_body_is_returned_unchanged(answers, body):
    assert answers(200, body=body)[0].s3("GET", "bucket").body == body
