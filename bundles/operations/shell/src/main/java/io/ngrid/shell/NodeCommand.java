package io.ngrid.shell;

import io.ngrid.api.NGridException;
import io.ngrid.api.Printable;
import io.ngrid.spi.admin.ClusterOperations;
import io.ngrid.spi.admin.ConnectionOperations;
import io.ngrid.spi.admin.Management;
import io.ngrid.spi.admin.MapOperations;
import io.ngrid.spi.admin.Monitoring;
import io.ngrid.spi.admin.NotFoundException;
import io.ngrid.spi.admin.PolicyOperations;
import io.ngrid.spi.admin.QueueOperations;
import io.ngrid.spi.admin.ScheduleOperations;
import io.ngrid.spi.admin.SearchOperations;
import io.ngrid.spi.admin.TopicOperations;
import io.ngrid.spi.settings.Escapes;
import io.ngrid.spi.storage.StorageException;
import io.ngrid.spi.view.NodeStatus;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.function.Function;
import org.apache.karaf.shell.api.action.Action;
import org.apache.karaf.shell.api.action.Command;
import org.apache.karaf.shell.api.action.lifecycle.Reference;
import org.apache.karaf.shell.api.console.Session;
import org.apache.karaf.shell.support.CommandException;
import org.jspecify.annotations.Nullable;
import org.osgi.framework.BundleContext;

/**
 * A command that adapts the container's management service. Expected failures become a one-line CommandException,
 * because Karaf logs every other exception.
 */
abstract class NodeCommand implements Action {
    @Reference
    private Session session;

    @Reference
    private BundleContext context;

    @Reference(optional = true)
    private @Nullable Management management;

    @Override
    public final @Nullable Object execute() throws CommandException {
        AccessList.check(context, getClass().getAnnotation(Command.class).name());

        Output out = Terminals.output(session);
        if (management == null) {
            if (!MissingNode.runs(context) && answersWithoutNode(out)) {
                return null;
            }
            String reason = MissingNode.reason(context);
            if (reason != null) {
                throw new CommandException("no NGrid node is running here: " + reason);
            }
            starting(out);
            return null;
        }
        try {
            Destination.Fields.escape(this, this::storedName);
            run(out);
        } catch (NGridException | StorageException | IllegalArgumentException | IllegalStateException e) {
            throw new CommandException(Printable.message(e.getMessage()), e);
        }
        return null;
    }

    /** Terminals show a client's subscription as {@code TOPIC: NAME (client ID)}, which is never a stored name. */
    private String storedName(String text) {
        if (!text.contains(": ")) {
            return Escapes.ofInput(text);
        }
        List<String> names = monitoring().statusNow().queues().stream()
                .filter(queue -> queue.displayName().equals(text))
                .map(NodeStatus.QueueView::name)
                .toList();
        if (names.size() > 1) {
            throw new IllegalArgumentException("several queues are shown as " + Printable.value(text) + "; use one of "
                    + String.join(", ", names));
        }
        return names.isEmpty() ? text : names.getFirst();
    }

    abstract void run(Output out);

    /** Called first if no node runs in this container. Returns true if the command has printed its result. */
    boolean answersWithoutNode(Output out) {
        return false;
    }

    /** Called instead of {@link #run} while the node is starting. */
    void starting(Output out) throws CommandException {
        throw new CommandException("the NGrid node is starting; try again in a moment");
    }

    final Management management() {
        return Objects.requireNonNull(management);
    }

    final Monitoring monitoring() {
        return management().monitoring();
    }

    final ClusterOperations cluster() {
        return management().cluster(CurrentUser.actor());
    }

    final QueueOperations queues() {
        return management().queues(CurrentUser.actor());
    }

    final TopicOperations topics() {
        return management().topics(CurrentUser.actor());
    }

    final ConnectionOperations connections() {
        return management().connections(CurrentUser.actor());
    }

    final PolicyOperations policies() {
        return management().policies(CurrentUser.actor());
    }

    final SearchOperations searches() {
        return management().searches(CurrentUser.actor());
    }

    final ScheduleOperations schedules() {
        return management().schedules(CurrentUser.actor());
    }

    final MapOperations maps() {
        return management().maps(CurrentUser.actor());
    }

    /**
     * Asks a yes/no question.
     *
     * @param question the prompt
     * @param fallback the advice to give if there is no terminal, as with {@code bin/client -b}
     */
    final boolean askYesNo(String question, String fallback) {
        return askYesNo(session, question, fallback);
    }

    static boolean askYesNo(Session session, String question, String fallback) {
        try {
            String answer = session.readLine(Printable.of(question), null);
            return answer != null && answer.strip().toLowerCase(Locale.ROOT).matches("y|yes");
        } catch (UnsupportedOperationException e) {
            throw new IllegalStateException(
                    "nothing was changed: this command needs confirmation, but there is no terminal; " + fallback, e);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read the answer", e);
        }
    }

    /** Returns the current status of a queue. */
    final NodeStatus.QueueView queueStatus(String queue) {
        queues().storedSettings(queue); // catches up, and lists the valid names if the queue does not exist
        return monitoring()
                .status()
                .queue(queue)
                .orElseThrow(() -> new NotFoundException("there is no queue " + queue));
    }

    /** Looks up a queue or map by name, and fails the command if it does not exist. */
    static <T> T find(String kind, String name, List<T> candidates, Function<T, String> nameOf) {
        return candidates.stream()
                .filter(candidate -> nameOf.apply(candidate).equals(name))
                .findAny()
                .orElseThrow(() -> new NotFoundException("there is no " + kind + " " + name));
    }
}
