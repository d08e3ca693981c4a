package io.ngrid.node.client;

import io.ngrid.api.Names;
import io.ngrid.api.MapSettings;
import io.ngrid.api.QueueSettings;
import io.ngrid.node.state.Action;
import io.ngrid.node.state.Answer;
import io.ngrid.node.state.CatalogAction;
import io.ngrid.node.state.Query;
import io.ngrid.node.state.Result;
import io.ngrid.spi.view.HeldElement;
import java.util.List;

/** Creates, changes, deletes and looks at queues and maps for people who ask for just that. */
public final class Definitions {

    private static final String DEAD_LETTER_SUFFIX = ".dlq";
    private final GridClient client;
    private final long timeoutNanos;

    /**
     * Makes it.
     *
     * @param client the node's client
     * @param timeoutNanos {@code operation.timeout}
     */
    public Definitions(GridClient client, long timeoutNanos) {
        this.client = client;
        this.timeoutNanos = timeoutNanos;
    }

    /**
     * Deletes a queue, and its dead letters with it.
     *
     * @param name its name
     * @param force whether it may have elements
     */
    public void deleteQueue(String name, boolean force) {
        define(new CatalogAction.DeleteQueue(name, legacyDeadLetterQueue(name), force));
    }

    /**
     * Proposes a definition and waits for its result.
     *
     * @param action a definition or deletion
     */
    public void define(Action action) {
        Failures.requireLevel(client, client.level(), action.level(), "this operation");
        GridClient.Done done = ClusterCalls.write(client, withRecordedClasses(action), timeoutNanos);
        if (!(done.result() instanceof Result.MapCreated)) {
            Failures.expect(Result.Done.class, done);
        }
    }

    /** A program that never names classes in its settings must not erase, or fail on, the list recorded from its codec. */
    private Action withRecordedClasses(Action action) {
        if (action instanceof CatalogAction.DefineQueue define
                && ClassList.appliesTo(define.settings().codec())) {
            QueueSettings asked = define.settings();
            RecordedSettings recorded = recorded(false, asked.name());
            return new CatalogAction.DefineQueue(
                    asked.withClasses(classes(recorded.classesOf(0, asked.codec()), asked.classes())), define.exists());
        }
        if (action instanceof CatalogAction.DefineMap define
                && (ClassList.appliesTo(define.settings().keyCodec())
                        || ClassList.appliesTo(define.settings().valueCodec()))) {
            MapSettings asked = define.settings();
            RecordedSettings recorded = recorded(true, asked.name());
            return new CatalogAction.DefineMap(
                    asked.withClasses(
                            classes(recorded.classesOf(0, asked.keyCodec()), asked.keyClasses()),
                            classes(recorded.classesOf(1, asked.valueCodec()), asked.valueClasses())),
                    define.exists());
        }
        return action;
    }

    private RecordedSettings recorded(boolean isMap, String name) {
        return ClusterCalls.call(client, new RecordedSettings.Lookup(client, isMap, name)::current, timeoutNanos);
    }

    private static List<String> classes(List<String> recorded, List<String> asked) {
        return asked.isEmpty() ? recorded : ClassList.spelledAs(recorded, asked);
    }

    /**
     * Who has which elements of a queue.
     *
     * @param queue name of the queue
     * @return the elements whose leases end first
     */
    public List<HeldElement> held(String queue) {
        Failures.requireLevel(client, client.level(), "deliveries");
        GridClient.Read read = ClusterCalls.read(client, new Query.Deliveries(queue), timeoutNanos);
        return Failures.expect(Answer.Deliveries.class, read).held().stream()
                .map(held -> new HeldElement(
                        held.sequence(), held.node(), held.attempts(), Math.max(0, held.leftNanos()) / 1_000_000))
                .toList();
    }

    /** A name that would be too long is cut, and tells itself from others that begin alike by a number. */
    static String legacyDeadLetterQueue(String queue) {
        String name = queue + DEAD_LETTER_SUFFIX;
        if (name.length() <= Names.MAX_NAME) {
            return name;
        }
        String end = "-" + Integer.toHexString(queue.hashCode()) + DEAD_LETTER_SUFFIX;
        return queue.substring(0, Names.MAX_NAME - end.length()) + end;
    }
}
