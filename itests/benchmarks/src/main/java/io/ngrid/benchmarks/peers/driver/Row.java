package io.ngrid.benchmarks.peers.driver;

import java.util.Locale;

/** The measured loads. */
public enum Row {
    GET(Operation.GET, 1),
    GET_16(Operation.GET, 16),
    PUT(Operation.PUT, 1),
    PUT_16(Operation.PUT, 16),
    COUNTER(Operation.COUNTER, 1),
    COUNTER_16(Operation.COUNTER, 16),
    LOCK(Operation.LOCK, 1),
    LOCK_16(Operation.LOCK, 16),
    SEND(Operation.SEND, 1),
    SEND_16(Operation.SEND, 16),
    PIPELINE(Operation.PIPELINE, 1),
    BATCH_PIPELINE(Operation.PIPELINE, 1),
    FIRST_RESULT(Operation.START, 1),
    IDLE(Operation.IDLE, 1);

    static final int MAX_THREADS = 16;

    enum Operation {
        GET,
        PUT,
        COUNTER,
        LOCK,
        SEND,
        PIPELINE,
        START,
        IDLE
    }

    /** The rows of one kind share their clusters. The kinds run in this order. */
    public enum Kind {
        START,
        IDLE,
        MAP,
        QUEUE
    }

    final Operation operation;
    final int threads;

    Row(Operation operation, int threads) {
        this.operation = operation;
        this.threads = threads;
    }

    /** The group of rows to which it belongs. */
    public Kind kind() {
        return switch (operation) {
            case GET, PUT, COUNTER, LOCK -> Kind.MAP;
            case SEND, PIPELINE -> Kind.QUEUE;
            case START -> Kind.START;
            case IDLE -> Kind.IDLE;
        };
    }

    /** Whether it uses a queue rather than a map or a lock. */
    public boolean usesQueue() {
        return kind() == Kind.QUEUE;
    }

    /** Whether a consumer acknowledges the elements while they are sent. */
    public boolean isPipeline() {
        return operation == Operation.PIPELINE;
    }

    @Override
    public String toString() {
        String name = operation.name().toLowerCase(Locale.ROOT);
        return switch (this) {
            case PIPELINE, IDLE -> name;
            case FIRST_RESULT -> "first result";
            case BATCH_PIPELINE -> name + ", batches";
            default -> name + ", " + threads + (threads == 1 ? " thread" : " threads");
        };
    }
}
