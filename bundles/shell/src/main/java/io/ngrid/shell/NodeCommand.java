package io.ngrid.shell;

import io.ngrid.api.NGridException;
import io.ngrid.api.NotExecutedException;
import io.ngrid.api.Printable;
import io.ngrid.api.QueueSettings;
import io.ngrid.spi.settings.RefusedFiles;
import io.ngrid.spi.storage.StorageException;
import io.ngrid.spi.view.NodeStatus;
import io.ngrid.spi.view.NodeView;
import io.ngrid.spi.view.TextOperations;
import java.io.IOException;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import org.apache.karaf.shell.api.action.Action;
import org.apache.karaf.shell.api.action.Command;
import org.apache.karaf.shell.api.action.lifecycle.Reference;
import org.apache.karaf.shell.api.console.Session;
import org.apache.karaf.shell.support.CommandException;
import org.jspecify.annotations.Nullable;
import org.osgi.framework.BundleContext;

/**
 * A command that operates on the container's node. Expected failures become a one-line CommandException, because Karaf
 * logs every other exception.
 */
abstract class NodeCommand implements Action {
    @Reference
    private Session session;

    @Reference
    private BundleContext context;

    @Reference(optional = true)
    private @Nullable NodeView view;

    @Override
    public final @Nullable Object execute() throws CommandException {
        AccessList.check(context, getClass().getAnnotation(Command.class).name(), role());
        PrintStream out = System.out; // Karaf binds it to this thread's pipe or redirection
        if (view == null) {
            String reason = MissingNode.reason(context);
            if (reason != null) {
                throw new CommandException("no NGrid node is running here: " + reason);
            }
            starting(out);
            return null;
        }
        try {
            run(view, out);
        } catch (NGridException | StorageException | IllegalArgumentException | IllegalStateException e) {
            throw new CommandException(Printable.message(e.getMessage()), e);
        }
        return null;
    }

    /** The role that the bundled ACL requires. */
    String role() {
        return "viewer";
    }

    abstract void run(NodeView node, PrintStream out);

    /** Called instead of {@link #run} while the node is starting. */
    void starting(PrintStream out) throws CommandException {
        throw new CommandException("the NGrid node is starting; try again in a moment");
    }

    /**
     * Asks a yes/no question.
     *
     * @param question the prompt
     * @param fallback the advice to give if there is no terminal, as with {@code bin/client -b}
     */
    final boolean askYesNo(String question, String fallback) {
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

    /** Describes each rejected configuration file. */
    final List<String> refusedFiles(NodeView node) {
        List<String> reasons = new ArrayList<>(RefusedFiles.reasons(context));
        reasons.addAll(node.refusedFiles());
        String etc = context.getProperty("karaf.etc");
        if (etc != null) {
            reasons.addAll(DuplicateKeys.in(Path.of(etc)));
        }
        return reasons;
    }

    /**
     * Returns the text operations after catching up, so that a queue or map just created on another node is visible.
     */
    static TextOperations text(NodeView node) {
        node.statusNow();
        return new TextOperations(node.node());
    }

    static NodeStatus.QueueView findQueue(NodeStatus status, String name) {
        return find("queue", name, status.queues(), NodeStatus.QueueView::name);
    }

    static QueueSettings findQueueSettings(NodeView node, String name) {
        return find("queue", name, node.node().queues(), QueueSettings::name);
    }

    /** Looks up a queue or map by name, and fails the command if it does not exist. */
    static <T> T find(String kind, String name, List<T> candidates, Function<T, String> nameOf) {
        return candidates.stream()
                .filter(candidate -> nameOf.apply(candidate).equals(name))
                .findAny()
                .orElseThrow(() -> new NotExecutedException("there is no " + kind + " " + name));
    }

    /** Prints a line with its control characters escaped, because it may contain user data. */
    static void print(@Nullable Object line, PrintStream out) {
        out.println(Printable.of(line));
    }

    static void printAnswer(@Nullable String answer, String fallback, PrintStream out) {
        print(answer == null ? fallback : answer, out);
    }
}
