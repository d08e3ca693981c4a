package io.ngrid.runtime;

import io.ngrid.api.CodecException;
import io.ngrid.api.Delivery;
import io.ngrid.api.Printable;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Describes an exception of a listener or codec within {@link Delivery#MAX_REASON} characters, as in {@code IOException: timeout; wrapped in
 * IllegalStateException: no customer [stack trace on node-1]}. Immutable.
 *
 * @since 1.5
 */
public final class FailureReason {
    /** An exception can create its cause on demand, so a chain need not end. */
    private static final int MAX_CAUSES = 100;

    /** The length that the outer exception keeps if both messages are long. */
    private static final int MIN_OUTER = 45;

    private static final int MAX_NOTE = 100;
    private static final String GAP = "...";
    private static final Pattern LINE_BREAK = Pattern.compile("[ \\t]*+\\R\\s*+");

    private final String root;
    private final String outer;
    private final Throwable trace;
    private final StackTraceText stackTrace;
    private final int origin;

    private FailureReason(String root, String outer, Throwable trace, StackTraceText stackTrace, int origin) {
        this.root = root;
        this.outer = outer;
        this.trace = trace;
        this.stackTrace = stackTrace;
        this.origin = origin;
    }

    /**
     * Reads an exception. Its methods are application code, which may block; whatever they throw is tolerated.
     *
     * @param thrown the exception
     * @return its description
     */
    public static FailureReason of(Throwable thrown) {
        List<Throwable> chain = chain(thrown);
        Throwable root = chain.getLast();
        String message = message(root);
        String firstLine = message.lines().findFirst().orElse("");
        String outer = "";
        for (int i = chain.size() - 2; i >= 0; i--) { // the outermost exception that adds to its cause wins
            Throwable wrapper = chain.get(i);
            if (i == chain.size() - 2
                    && !firstLine.isEmpty()
                    && message(wrapper).endsWith(Printable.of(firstLine))) {
                message = firstLine; // the wrapper has left out the other lines, such as a parser's position
            }
            String own = ownMessage(wrapper, chain.get(i + 1));
            if (!own.isEmpty()) {
                outer = wrapper instanceof CodecException ? oneLine(own) : "wrapped in " + describe(wrapper, own);
            }
        }
        int origin = 31 * origin(root) + origin(thrown);
        return new FailureReason(describe(root, message), outer, printable(chain), StackTraceText.of(thrown), origin);
    }

    /**
     * Returns the reason. Long parts lose their middle, because messages often end with the decisive detail.
     *
     * @param note appended in brackets, unless it is empty
     * @return at most {@link Delivery#MAX_REASON} characters on one line
     */
    public String text(String note) {
        String end = note.isEmpty() ? "" : " [" + shorten(note, MAX_NOTE) + "]";
        int room = Delivery.MAX_REASON - end.length();
        if (outer.isEmpty()) {
            return shorten(root, room) + end;
        }
        room -= 2;
        String second = shorten(outer, Math.max(Math.min(MIN_OUTER, room / 3), room - root.length()));
        return shorten(root, room - second.length()) + "; " + second + end;
    }

    /**
     * Returns the note that refers to a log.
     *
     * @param node the node that has logged the stack trace
     * @return the note for {@link #text}
     */
    public static String traceOn(String node) {
        return "stack trace on " + node;
    }

    /**
     * Removes the note of {@link #traceOn}, for a dead letter that keeps the trace itself.
     *
     * @param reason a result of {@link #text}
     * @return the reason with its other notes
     * @since 1.12
     */
    public static String withoutNode(String reason) {
        return reason.replaceFirst(" \\[stack trace on [^\\]]*]$|; stack trace on [^\\]]*(?=]$)", "");
    }

    /**
     * Returns the exception for a log.
     *
     * @return the exception, or a copy if it is not safe to print
     */
    public Throwable trace() {
        return trace;
    }

    /**
     * Returns the stack trace for a dead letter.
     *
     * @return the trace, which is not formatted yet
     * @since 1.11
     */
    public StackTraceText stackTrace() {
        return stackTrace;
    }

    /** Equal for exceptions that differ only in their messages. */
    int origin() {
        return origin;
    }

    private static List<Throwable> chain(Throwable thrown) {
        List<Throwable> chain = new ArrayList<>();
        for (Throwable next = thrown; next != null && chain.size() < MAX_CAUSES; next = causeOf(next)) {
            if (containsInstance(chain, next)) {
                break;
            }
            chain.add(next);
        }
        return chain;
    }

    @SuppressWarnings("ReferenceEquality") // equals() is application code
    private static boolean containsInstance(List<Throwable> chain, Throwable candidate) {
        return chain.stream().anyMatch(each -> each == candidate);
    }

    static @Nullable Throwable causeOf(Throwable thrown) {
        try {
            Throwable cause = thrown.getCause();
            // A reason names the exception that the application can catch, instead of this internal cause.
            return cause instanceof QueueDeletedException ? null : cause;
        } catch (Throwable e) {
            return null;
        }
    }

    static String message(Throwable thrown) {
        try {
            String message = thrown.getMessage();
            return message == null ? "" : cleaned(message);
        } catch (Throwable e) {
            return "(its message cannot be read)";
        }
    }

    /** The first line of an ordinary stack trace. Some exceptions describe themselves only there. */
    static String heading(Throwable thrown) {
        try {
            return cleaned(thrown.toString());
        } catch (Throwable e) {
            String message = message(thrown);
            return thrown.getClass().getName() + (message.isEmpty() ? "" : ": " + message);
        }
    }

    private static String cleaned(String text) {
        return shorten(Passwords.mask(text.strip()), Printable.MAX_MESSAGE);
    }

    static StackTraceElement[] stack(Throwable thrown) {
        try {
            return List.of(thrown.getStackTrace()).toArray(StackTraceElement[]::new); // rejects nulls
        } catch (Throwable e) {
            return new StackTraceElement[0];
        }
    }

    /** Removes the text that a wrapper has copied from its cause. */
    private static String ownMessage(Throwable wrapper, Throwable cause) {
        String own = message(wrapper);
        String copied = message(cause);
        for (String part : List.of(
                copied,
                Printable.of(copied),
                Printable.of(copied.lines().findFirst().orElse("")),
                cause.getClass().getName())) {
            if (!part.isEmpty() && (own.equals(part) || own.endsWith(" " + part))) {
                own = own.substring(0, own.length() - part.length()).stripTrailing();
                own = own.endsWith(":") ? own.substring(0, own.length() - 1) : own;
            }
        }
        return own;
    }

    private static String describe(Throwable thrown, String message) {
        String name = thrown.getClass().getName(); // getSimpleName() can load the enclosing class
        String shortName = name.substring(name.lastIndexOf('.') + 1);
        if (!message.isEmpty()) {
            return shortName + ": " + oneLine(message);
        }
        String heading = oneLine(heading(thrown));
        String detail = heading.replaceFirst("^(" + Pattern.quote(name) + "|" + Pattern.quote(shortName) + "):? *", "");
        return detail.isEmpty() ? shortName : shortName + ": " + detail;
    }

    private static String oneLine(String text) {
        return LINE_BREAK.matcher(text).replaceAll(" ");
    }

    private static int origin(Throwable thrown) {
        return 31 * thrown.getClass().getName().hashCode() + Arrays.hashCode(stack(thrown));
    }

    private static Throwable printable(List<Throwable> chain) {
        try {
            return Printable.trace(chain.getFirst());
        } catch (Throwable e) {
            Throwable copy = copy(chain.getLast(), null);
            for (int i = chain.size() - 2; i >= 0; i--) {
                copy = copy(chain.get(i), copy);
            }
            return copy;
        }
    }

    private static Throwable copy(Throwable thrown, @Nullable Throwable cause) {
        Throwable copy = new Throwable(Printable.message(describe(thrown, message(thrown))), cause);
        copy.setStackTrace(stack(thrown));
        return copy;
    }

    private static String shorten(String text, int max) {
        if (text.length() <= max) {
            return text;
        }
        int kept = max - GAP.length();
        int head = kept * 2 / 3;
        int tail = text.length() - (kept - head);
        return text.substring(0, Character.isHighSurrogate(text.charAt(head - 1)) ? head - 1 : head)
                + GAP
                + text.substring(Character.isLowSurrogate(text.charAt(tail)) ? tail + 1 : tail);
    }
}
