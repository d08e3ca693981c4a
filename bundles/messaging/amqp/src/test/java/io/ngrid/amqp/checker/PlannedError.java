package io.ngrid.amqp.checker;

/** An {@code Error} that a scenario asks for. */
final class PlannedError extends Error {
    private static final long serialVersionUID = 1;

    PlannedError() {
        super("planned by the scenario", null, false, false);
    }
}
