package io.ngrid.amqp.destination;

import io.ngrid.amqp.grid.Grid;
import io.ngrid.amqp.link.Refusal;
import io.ngrid.api.NGridException;
import io.ngrid.api.Names;
import io.ngrid.api.OverloadedException;
import io.ngrid.api.Printable;
import io.ngrid.api.StorageFullException;
import java.util.concurrent.CancellationException;
import org.apache.qpid.protonj2.types.transport.AmqpError;
import org.apache.qpid.protonj2.types.transport.LinkError;

/** The reasons for which a destination is refused. */
final class Refusals {
    private Refusals() {}

    /** Explains a failure to a client. */
    static Refusal of(Throwable failure) {
        Throwable cause = Grid.cause(failure);
        if (cause instanceof StorageFullException || cause instanceof OverloadedException) {
            return new Refusal(AmqpError.RESOURCE_LIMIT_EXCEEDED, String.valueOf(cause.getMessage()), cause);
        }
        if (cause instanceof NGridException) {
            return new Refusal(AmqpError.PRECONDITION_FAILED, String.valueOf(cause.getMessage()), cause);
        }
        return cause instanceof CancellationException
                ? new Refusal(LinkError.DETACH_FORCED, "The link or its connection has ended.")
                : Refusal.of(cause);
    }

    /** For a queue or topic that existed, by its qualified name. */
    static Refusal gone(String name) {
        if (Names.isTemporary(name)) {
            return new Refusal(
                    AmqpError.NOT_FOUND,
                    "The temporary destination " + Printable.value(name)
                            + " does not exist: it was deleted, or the connection that created it has ended.");
        }
        String kind = Names.isTopic(name) ? "topic" : "queue";
        return new Refusal(
                AmqpError.NOT_FOUND,
                "The " + kind + " " + Printable.value(Names.unqualified(name))
                        + " was deleted. An administrator can create it again with ngrid:" + kind + "-create.");
    }
}
