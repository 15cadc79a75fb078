"""Nodes that can't be found or don't start. `./check node` tests a real one."""

import pytest

from tidemark_client._test_node import Node, NodeError, find_launcher


def launcher(home, script=""):
    file = home / "tidemark"
    file.write_text(f"#!/bin/sh\n{script}\n")
    file.chmod(0o700)
    return str(file)


def test_the_setting_precedes_the_variable_which_precedes_the_path(tmp_path, monkeypatch):
    expected = launcher(tmp_path)
    monkeypatch.setenv("PATH", str(tmp_path))
    monkeypatch.setenv("TIDEMARK_HOME", str(tmp_path / "missing"))
    assert find_launcher(tmp_path) == expected
    with pytest.raises(NodeError, match=r"TIDEMARK_HOME is .*missing, which has no command"):
        find_launcher(None)

    monkeypatch.delenv("TIDEMARK_HOME")
    assert find_launcher(None) == expected

    monkeypatch.setenv("PATH", str(tmp_path / "missing"))
    with pytest.raises(NodeError, match="put it on the PATH"):
        find_launcher(None)


@pytest.mark.parametrize(
    ("script", "patience", "message"),
    [
        ("echo no such kind >&2; exit 3", 60, "exited with code 3; the node wrote:\nno such kind"),
        ("echo hello", 60, "printed no addresses"),
        ("sleep 600", 0, "did not serve within 0 s"),
    ],
)
def test_a_node_that_does_not_serve_is_reported(tmp_path, script, patience, message):
    with pytest.raises(NodeError, match=message):
        Node(launcher(tmp_path, script), None, patience)
