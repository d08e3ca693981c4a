package io.ngrid.amqp.checker;

import org.jspecify.annotations.Nullable;

/**
 * Something that another thread of the application does to a call. A process has its disturbances one after the other.
 *
 * @param number counts the matching calls since the previous disturbance, from 1
 * @param network the state of all addresses until a close has returned
 */
record Disturbance(Call at, int number, Action action, Network network) {
    enum Call {
        /** Also {@code setClientID}, {@code setMessageListener} and {@code start}. */
        CREATE,
        SEND,
        RECEIVE,
        ACKNOWLEDGE,
        COMMIT,
        /** Also {@code recover}. */
        ROLLBACK,
        CLOSE,
        /** The client's call of a listener. */
        LISTENER;

        /** Returns null for a method that never blocks. */
        static @Nullable Call of(String method) {
            return switch (method) {
                case "createConnection",
                        "createSession",
                        "createProducer",
                        "createConsumer",
                        "createDurableConsumer",
                        "createSharedDurableConsumer",
                        "setClientID",
                        "setMessageListener",
                        "start" -> CREATE;
                case "send" -> SEND;
                case "receive" -> RECEIVE;
                case "commit" -> COMMIT;
                case "rollback", "recover" -> ROLLBACK;
                case "close" -> CLOSE;
                default -> null;
            };
        }
    }

    enum Action {
        INTERRUPT_BEFORE,
        INTERRUPT,
        /** Closes the producer or consumer. */
        CLOSE_LINK,
        CLOSE_SESSION,
        CLOSE_CONNECTION,
        /** Opens more sessions of the same connection, and closes them concurrently. */
        CLOSE_SIBLINGS;

        boolean interrupts() {
            return this == INTERRUPT_BEFORE || this == INTERRUPT;
        }
    }

    enum Network {
        UP,
        REFUSING,
        SILENT
    }

    Disturbance(Call at, int number, Action action) {
        this(at, number, action, Network.UP);
    }

    @Override
    public String toString() {
        return action + " at " + at + " " + number + (network == Network.UP ? "" : " while " + network);
    }
}
