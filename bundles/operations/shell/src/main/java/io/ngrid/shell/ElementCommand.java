package io.ngrid.shell;

import org.apache.karaf.shell.api.action.Argument;

/** A command that changes one element. */
abstract class ElementCommand extends QueueCommand {
    @Argument(index = 1, name = "sequence", required = true, description = "Sequence of the element, from element-list")
    long sequence;
}
