package io.ngrid.contracts;

import io.ngrid.testing.TestNode;

/** The ways in which an application reaches NGrid. */
enum Handle {
    /** The result of {@code NGridNodes.start}. */
    PLAIN,
    /** The {@code NGridNode} service of one bundle. */
    BUNDLE,
    /** Queues, topics and maps that are injected as services, together with their bundle's node. */
    SERVICE,
    /** A client, whose relay is the node. See {@link ClientSubject}. */
    CLIENT,

    /** The node of {@link TestNode}. */
    TEST_NODE
}
