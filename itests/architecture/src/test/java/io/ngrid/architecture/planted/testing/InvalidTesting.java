package io.ngrid.architecture.planted.testing;

import io.ngrid.architecture.planted.shell.InvalidShell;

/** Has a dependency that is forbidden for testing. */
public class InvalidTesting {
    public InvalidShell shell;
}
