package io.ngrid.runtime;

import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Connects a tracing library to sends, receives and workers. It has only JDK types, so that no other bundle depends on that library.
 * Its methods run on the threads of applications, and never on those of the node.
 *
 * @since 1.11
 */
public interface TraceHook {
    /** An operation in progress. */
    interface Span {
        /**
         * Returns the headers that carry this span to a consumer.
         *
         * @return headers in iteration order, of which the first is useful without the others; empty if there is nothing to carry
         */
        Map<String, String> headers();

        /**
         * Records an exception of the operation.
         *
         * @param failure the exception, whose methods may be application code
         */
        void fail(Throwable failure);

        /**
         * Ends the span. It is called once, and for a handler on the thread that has started the span.
         *
         * @param error a short code if the operation has failed for another reason than its exception
         */
        void end(@Nullable String error);
    }

    /**
     * Starts the span of an offer or a publication, without making it current.
     *
     * @param destination the qualified name of the queue or topic
     * @param elements the headers of each element
     * @return the span
     */
    Span send(String destination, List<Map<String, String>> elements);

    /**
     * Notes the start of a poll or receive.
     *
     * @param queue the name of the queue
     * @return takes the headers of each element on any thread, unless the call fails or gets none. It must not keep the list
     */
    Consumer<List<Map<String, String>>> receive(String queue);

    /**
     * Starts the span of a handler, which is current on this thread until it ends.
     *
     * @param queue the name of the queue
     * @param sequence the element's sequence
     * @param attempt the number of this attempt
     * @param headers the element's headers
     * @return the span
     */
    Span process(String queue, long sequence, int attempt, Map<String, String> headers);

    /**
     * Like {@link #process(String, long, int, Map)}, for a batch of several elements.
     *
     * @param queue the name of the queue
     * @param elements the headers of each element
     * @return the span
     * @since 1.12
     */
    Span process(String queue, List<Map<String, String>> elements);

    /**
     * Captures the context of this thread, for a call that another thread may issue.
     *
     * @return makes that context current, and returns what restores the previous one
     */
    Supplier<Runnable> capture();
}
