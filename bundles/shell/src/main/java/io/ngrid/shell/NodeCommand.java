package io.ngrid.shell;

import io.ngrid.api.NGridException;
import io.ngrid.api.Printable;
import io.ngrid.spi.settings.RefusedFiles;
import io.ngrid.spi.storage.StorageException;
import io.ngrid.spi.view.NodeView;
import io.ngrid.spi.view.TextOperations;
import java.io.IOException;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.apache.karaf.shell.api.action.Action;
import org.apache.karaf.shell.api.action.Command;
import org.apache.karaf.shell.api.action.lifecycle.Reference;
import org.apache.karaf.shell.api.console.Session;
import org.apache.karaf.shell.support.CommandException;
import org.jspecify.annotations.Nullable;
import org.osgi.framework.BundleContext;

/** A command on the container's node. What is refused is said in one line; Karaf logs any other exception than its own. */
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

    /** The role that the shipped access list asks for. */
    String role() {
        return "viewer";
    }

    abstract void run(NodeView node, PrintStream out);

    /** There is no node yet, and nothing is wrong. */
    void starting(PrintStream out) throws CommandException {
        throw new CommandException("the NGrid node is starting; try again in a moment");
    }

    /**
     * Asks something.
     *
     * @param question the question, as it is shown
     * @param otherwise what to do where nobody can be asked, as with {@code bin/client -b}
     */
    final boolean isYes(String question, String otherwise) {
        try {
            String answer = session.readLine(Printable.of(question), null);
            return answer != null && answer.strip().toLowerCase(Locale.ROOT).matches("y|yes");
        } catch (UnsupportedOperationException e) {
            throw new IllegalStateException(
                    "nothing was changed: this command asks first, and there is no terminal; " + otherwise, e);
        } catch (IOException e) {
            throw new UncheckedIOException("no answer could be read", e);
        }
    }

    /** The files in etc that do not count as they are, and why. */
    final List<String> refusedFiles(NodeView node) {
        List<String> reasons = new ArrayList<>(RefusedFiles.reasons(context));
        reasons.addAll(node.refusedFiles());
        String etc = context.getProperty("karaf.etc");
        if (etc != null) {
            reasons.addAll(DuplicateKeys.in(Path.of(etc)));
        }
        return reasons;
    }

    /** Elements and entries as text, also of a queue or map that was made elsewhere a moment ago. */
    static TextOperations text(NodeView node) {
        node.statusNow();
        return new TextOperations(node.node());
    }

    /** Shows a line that may have text of users: that never reaches the terminal as it is. */
    static void print(@Nullable Object line, PrintStream out) {
        out.println(Printable.of(line));
    }

    static void printAnswer(@Nullable String answer, String otherwise, PrintStream out) {
        print(answer == null ? otherwise : answer, out);
    }
}
