package io.ngrid.management;

/**
 * A producer, consumer or browser of a client's connection.
 *
 * @param role {@code PRODUCER}, {@code CONSUMER} or {@code BROWSER}
 * @param address the destination as the client has named it; empty if each message names its own
 * @param queue the queue or subscription in NGrid, or empty
 * @param topic the topic in NGrid, or empty
 * @param selector the condition that messages must meet, or empty
 * @param credit how many more messages the sending side may send
 * @param unsettled the messages that have no outcome yet
 * @param blocked why its messages have to wait, or empty
 * @since 1.5
 */
public record LinkInfo(
        String role,
        String address,
        String queue,
        String topic,
        String selector,
        long credit,
        long unsettled,
        String blocked) {}
