package io.ngrid.architecture.planted.console;

import io.ngrid.architecture.planted.node.InvalidNode;

/** Has a dependency that is forbidden for console. */
public class InvalidConsole {
    public InvalidNode node;
}
