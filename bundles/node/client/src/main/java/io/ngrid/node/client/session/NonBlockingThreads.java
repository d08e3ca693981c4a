package io.ngrid.node.client.session;

import java.util.Arrays;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Recognizes the event loop threads of Netty, Vert.x and Reactor, which serve many clients and must not wait for a backlog [R8]. It compares
 * names, because these libraries are optional, can be shaded, and belong to the class loaders of applications.
 */
final class NonBlockingThreads {
    /** The class of a thread says nothing: Netty accepts any thread factory, and the workers of Vert.x have the class of its loops. */
    private static final Pattern NETTY_LOOP = Pattern.compile(".*netty\\.channel\\..*EventLoop");

    private static final String REACTOR_MARKER = "reactor.core.scheduler.NonBlocking";

    private static final ThreadLocal<Boolean> CURRENT = ThreadLocal.withInitial(
            () -> hasReactorMarker(Thread.currentThread().getClass()) || runsNettyLoop());

    private NonBlockingThreads() {}

    /** The first call of a thread walks its stack, so call this only for a thread that would otherwise block. */
    static boolean includeCurrent() {
        return CURRENT.get();
    }

    private static boolean hasReactorMarker(@Nullable Class<?> type) {
        return type != null
                && (type.getName().endsWith(REACTOR_MARKER)
                        || hasReactorMarker(type.getSuperclass())
                        || Arrays.stream(type.getInterfaces()).anyMatch(NonBlockingThreads::hasReactorMarker));
    }

    private static boolean runsNettyLoop() {
        return StackWalker.getInstance()
                .walk(frames -> frames.anyMatch(
                        frame -> NETTY_LOOP.matcher(frame.getClassName()).matches()));
    }
}
