package io.ngrid.runtime;

import io.ngrid.api.Printable;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * The stack trace that a dead letter keeps. It copies what it needs from an exception, so that formatting runs no application code and is left to
 * the few failures that make a dead letter. Immutable.
 *
 * @since 1.11
 */
public final class StackTraceText {
    /** The maximum size of the text in UTF-8. */
    public static final int MAX_BYTES = 4_096;

    /** The class that calls listeners. It is named as text, because its package depends on this one. */
    static final String LISTENER_CALLER = "io.ngrid.runtime.worker.TrackingDelivery";

    /** An exception can create its cause on demand, so a chain need not end. */
    private static final int MAX_DEPTH = 10_000;

    private static final int OUTERMOST = 2;
    private static final int INNERMOST = 4;

    // The headings of all exceptions together leave room for a frame of each.
    private static final int ROOT_HEADING_BYTES = 600;
    private static final int HEADING_BYTES = 240;
    private static final int FRAME_BYTES = 240;

    /** Room for one line that counts frames, causes or suppressed exceptions. */
    private static final int NOTE_BYTES = 30;

    private static final String GAP = "...";

    /** @param omittedBefore the number of causes between the previous exception and this one */
    @SuppressWarnings("ArrayRecordComponent") // never compared or modified
    private record Link(String heading, StackTraceElement[] stack, int omittedBefore, int suppressed) {}

    private final List<Link> links;

    private StackTraceText(List<Link> links) {
        this.links = links;
    }

    /** Reads an exception and its causes. Their methods are application code, which may block; whatever they throw is tolerated. */
    static StackTraceText of(Throwable thrown) {
        List<Throwable> kept = new ArrayList<>();
        Set<Throwable> seen = Collections.newSetFromMap(new IdentityHashMap<>());
        for (Throwable next = thrown;
                next != null && seen.size() < MAX_DEPTH && seen.add(next);
                next = FailureReason.causeOf(next)) {
            if (kept.size() == OUTERMOST + INNERMOST) {
                kept.remove(OUTERMOST);
            }
            kept.add(next);
        }
        List<Link> links = new ArrayList<>();
        for (Throwable each : kept) {
            links.add(new Link(
                    FailureReason.heading(each),
                    FailureReason.stack(each),
                    links.size() == OUTERMOST ? seen.size() - kept.size() : 0,
                    each.getSuppressed().length));
        }
        return new StackTraceText(links);
    }

    /** Describes where a thread was. */
    public static StackTraceText of(String heading, StackTraceElement[] stack) {
        return new StackTraceText(List.of(new Link(heading, stack, 0, 0)));
    }

    /**
     * Formats the trace much as {@link Throwable#printStackTrace} does. A long stack keeps the frames that {@link FrameOrder} prefers.
     *
     * @return lines of printable text, in at most {@link #MAX_BYTES}
     */
    public String text() {
        List<Section> sections = new ArrayList<>();
        int room = MAX_BYTES - NOTE_BYTES;
        List<StackTraceElement> enclosing = List.of();
        FrameOrder order = new FrameOrder(aboveWorker(links.getFirst().stack));
        for (Link link : links) {
            boolean isRoot = sections.size() == links.size() - 1;
            String heading = fit(
                    (sections.isEmpty() ? "" : "Caused by: ") + link.heading,
                    isRoot ? ROOT_HEADING_BYTES : HEADING_BYTES);
            List<StackTraceElement> frames = aboveWorker(link.stack);
            sections.add(new Section(link, heading, frames, enclosing, order));
            room -= lineBytes(heading) + (link.suppressed > 0 ? 3 : 2) * NOTE_BYTES;
            enclosing = frames;
        }
        // The exceptions take turns at the remaining room. The root cause comes first, and has two turns.
        Section root = sections.getLast();
        for (int before = Integer.MAX_VALUE; room < before; ) {
            before = room;
            room -= root.showNext(room);
            for (int i = sections.size() - 1; i >= 0; i--) {
                room -= sections.get(i).showNext(room);
            }
        }
        List<String> lines = new ArrayList<>();
        sections.forEach(section -> section.addTo(lines));
        return String.join("\n", lines);
    }

    /** The frames of the worker are the same for every failure. */
    private static List<StackTraceElement> aboveWorker(StackTraceElement[] stack) {
        for (int i = stack.length - 1; i > 0; i--) {
            if (stack[i].getClassName().equals(LISTENER_CALLER)) {
                return Arrays.asList(stack).subList(0, i);
            }
        }
        return Arrays.asList(stack);
    }

    /** Escapes a text, so that it is one line, and removes its middle if it is too long. */
    private static String fit(String text, int maxBytes) {
        String printable = Printable.of(text);
        byte[] utf8 = printable.getBytes(StandardCharsets.UTF_8);
        if (utf8.length <= maxBytes) {
            return printable;
        }
        int kept = maxBytes - GAP.length();
        int head = kept * 2 / 3;
        int tail = utf8.length - (kept - head);
        while (continuesCharacter(utf8[head])) {
            head--;
        }
        while (continuesCharacter(utf8[tail])) {
            tail++;
        }
        return new String(utf8, 0, head, StandardCharsets.UTF_8)
                + GAP
                + new String(utf8, tail, utf8.length - tail, StandardCharsets.UTF_8);
    }

    private static boolean continuesCharacter(byte utf8) {
        return (utf8 & 0xc0) == 0x80;
    }

    private static int lineBytes(String line) {
        return line.getBytes(StandardCharsets.UTF_8).length + 1;
    }

    /** The lines of one exception. */
    private static final class Section {
        private final Link link;
        private final String heading;
        private final List<StackTraceElement> frames;

        /** The number of its last frames that the enclosing exception has too. */
        private final int common;

        private final List<Integer> positions;
        private final TreeMap<Integer, String> shown = new TreeMap<>();

        Section(
                Link link,
                String heading,
                List<StackTraceElement> all,
                List<StackTraceElement> enclosing,
                FrameOrder order) {
            int shared = 0;
            while (shared < Math.min(all.size() - 1, enclosing.size())
                    && all.get(all.size() - 1 - shared).equals(enclosing.get(enclosing.size() - 1 - shared))) {
                shared++;
            }
            this.link = link;
            this.heading = heading;
            this.frames = all.subList(0, all.size() - shared);
            this.common = shared;
            this.positions = order.positions(frames);
        }

        /** Adds a frame if one remains and fits, and returns the room that it takes. */
        int showNext(int room) {
            if (shown.size() == frames.size()) {
                return 0;
            }
            int position = positions.get(shown.size());
            String line = fit("    at " + frames.get(position), FRAME_BYTES);
            boolean splitsGap = isOmitted(position - 1) && isOmitted(position + 1);
            int bytes = lineBytes(line) + (splitsGap ? NOTE_BYTES : 0);
            if (bytes > room) {
                return 0;
            }
            shown.put(position, line);
            return bytes;
        }

        private boolean isOmitted(int position) {
            return position >= 0 && position < frames.size() && !shown.containsKey(position);
        }

        void addTo(List<String> lines) {
            if (link.omittedBefore > 0) {
                lines.add("... " + link.omittedBefore + (link.omittedBefore == 1 ? " cause" : " causes") + " omitted");
            }
            lines.add(heading);
            int next = 0;
            for (Map.Entry<Integer, String> frame : shown.entrySet()) {
                addCount(lines, frame.getKey() - next, "omitted");
                lines.add(frame.getValue());
                next = frame.getKey() + 1;
            }
            addCount(lines, frames.size() - next, "omitted");
            addCount(lines, common, "more");
            addCount(lines, link.suppressed, "suppressed");
        }

        private static void addCount(List<String> lines, int count, String what) {
            if (count > 0) {
                lines.add("    ... " + count + " " + what);
            }
        }
    }
}
