package io.ngrid.api.consumer;

import io.ngrid.api.Printable;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Says once what is wrong while the cluster does not do what a consumer asks, and that it is over. Safe for any thread. */
final class Trouble {
    private static final Logger LOG = LoggerFactory.getLogger(Trouble.class);

    private final String queue;
    private @Nullable String told;

    Trouble(String queue) {
        this.queue = queue;
    }

    synchronized void with(String what, Throwable e) {
        String message = Printable.message(e.getMessage());
        String kind = e.getClass().getName(); // messages may hold changing numbers
        if (!kind.equals(told)) {
            told = kind;
            LOG.warn("queue={}: cannot {}, trying again: {}", queue, what, message);
        }
    }

    synchronized void isOver() {
        if (told != null) {
            told = null;
            LOG.info("queue={}: the cluster answers its consumer again", queue);
        }
    }
}
