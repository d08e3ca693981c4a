package io.ngrid.architecture.planted.shell;

import io.ngrid.architecture.planted.node.InvalidNode;

/** Has a dependency that is forbidden for shell. */
public class InvalidShell {
    public InvalidNode node;
}
