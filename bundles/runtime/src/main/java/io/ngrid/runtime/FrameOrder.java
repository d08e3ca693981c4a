package io.ngrid.runtime;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;

/** Ranks the frames of a stack that may not fit into a dead letter. Libraries fill its top and proxies its end, but the reader looks for the application. */
final class FrameOrder {
    private static final Set<String> LISTENER_METHODS = Set.of("onElement", "onDelivery", "onBatch");
    private static final int TOP_FRAMES = 2;

    private final String application;

    /** @param frames those of the thrown exception above the worker */
    FrameOrder(List<StackTraceElement> frames) {
        List<StackTraceElement> foreign = frames.stream()
                .filter(frame -> !frame.getClassName().startsWith("io.ngrid.api."))
                .toList();
        // A lambda has no such method, and is called directly.
        this.application = foreign.stream()
                .filter(frame -> LISTENER_METHODS.contains(frame.getMethodName()))
                .findFirst()
                .or(() -> foreign.stream().reduce((earlier, later) -> later))
                .map(FrameOrder::owner)
                .orElse("");
    }

    /** The first two parts of the package, such as {@code com.example}. */
    private static String owner(StackTraceElement frame) {
        String name = frame.getClassName();
        int first = name.indexOf('.');
        return name.substring(0, Math.max(0, Math.max(first, name.indexOf('.', first + 1))));
    }

    /** Returns all positions, the most useful first. Among equals, every third is taken from the end. */
    List<Integer> positions(List<StackTraceElement> frames) {
        List<Integer> positions = new ArrayList<>(frames.size());
        for (int first = 0, last = frames.size() - 1; first <= last; ) {
            positions.add(positions.size() % 3 == 2 ? last-- : first++);
        }
        positions.sort(Comparator.comparingInt(position -> rank(frames, position)));
        return positions;
    }

    private int rank(List<StackTraceElement> frames, int position) {
        StackTraceElement frame = frames.get(position);
        boolean generated = frame.getFileName() != null && frame.getFileName().startsWith("<");
        if (position < TOP_FRAMES || (owner(frame).equals(application) && !generated)) {
            return 0;
        }
        // The last call of other code into a library, which may be the application's under another package name.
        return owner(frame).equals(owner(frames.get(position - 1))) ? 2 : 1;
    }
}
