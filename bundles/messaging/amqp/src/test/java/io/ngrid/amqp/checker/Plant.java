package io.ngrid.amqp.checker;

import jakarta.jms.ConnectionFactory;
import java.time.Duration;
import java.util.Optional;

/** A fault that a test plants between the application and the server, to show that the checker catches it. */
interface Plant {
    Plant NONE = new Plant() {};

    /** Returns the factory to use instead of the client's. */
    default ConnectionFactory factory(Client client, String addresses, Scenario scenario) {
        return client.factory(addresses, scenario);
    }

    /** Returns whether the proxy of a process forwards a frame, which this may also change. */
    default boolean passes(String process, Frame frame) {
        return true;
    }

    /** Shortens the wait for a standstill that is expected. */
    default Optional<Duration> standstill() {
        return Optional.empty();
    }
}
