package io.ngrid.amqp.link;

import io.ngrid.api.ClientLink;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/**
 * Serves one link. It is called on the connection's loop, and must not block. The handler opens its link. The
 * connection owns the link's close, detach and parent handlers, and closes the link.
 */
public interface LinkHandler {
    /**
     * Releases what the link holds. It is called once, even if the link has not been opened yet, and the link must not
     * be used afterwards.
     *
     * @return a stage that may complete on any thread. The client's detach, end or close is answered only then; if it
     *     fails, a detach is answered with the {@link Refusal}
     */
    CompletionStage<?> close(End end);

    /** Returns the link's state for operators, or null if it is not to be shown, as for a transaction coordinator. */
    @Nullable
    ClientLink describe();
}
