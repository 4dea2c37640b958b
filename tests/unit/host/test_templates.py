# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A template of the model gives the text of Ansible's own lookup."""

from __future__ import annotations

import pytest
from ansible.errors import AnsibleError
from ansible.parsing.dataloader import DataLoader
from ansible.template import Templar, trust_as_template


def render(folder, lookup, text):
    (folder / "templates/part").mkdir(parents=True, exist_ok=True)
    (folder / "templates/part/inner.j2").write_text("inner {{ given }}\n")
    (folder / "templates/a.j2").write_text(text)
    variables = {
        "ansible_search_path": [str(folder)],
        "role_path": str(folder),
        "derived": trust_as_template("{{ given }}!"),
        "typed": "{{ 1 + 1 }}",
    }
    call = {
        "oracle1.minio": "lookup('oracle1.minio.model').template('a.j2', given='ü')",
        "ansible.builtin": "lookup('ansible.builtin.template', 'a.j2', template_vars={'given': 'ü'})",
    }[lookup]
    return Templar(DataLoader(), variables).evaluate_expression(trust_as_template(call))


@pytest.mark.parametrize(
    "text",
    [
        "{{ derived }} {{ typed }}\n\n",
        "{% if given %}\n{% include 'part/inner.j2' %}\n{% endif %}\nend",
        "a\\b {{ 'c\\nd' }} {{ 'e\\\\f' }}\n",
        '{"a": {{ [given] | to_json }}}\n',
        "#jinja2: variable_start_string:'[[', variable_end_string:']]'\n{{ $a }} [[ given ]]\n",
    ],
)
def test_text_is_that_of_the_builtin_lookup(tmp_path, text):
    assert render(tmp_path, "oracle1.minio", text) == render(tmp_path, "ansible.builtin", text)


def test_undefined_variable_is_named(tmp_path):
    with pytest.raises(AnsibleError, match="'missing' is undefined"):
        render(tmp_path, "oracle1.minio", "a {{ missing }}")
