package io.ngrid.itests.processes;

import io.ngrid.api.NGridNode;
import io.ngrid.api.NodeId;
import io.ngrid.spi.view.ElementStore;
import io.ngrid.spi.view.HeldElement;
import io.ngrid.spi.view.LockView;
import io.ngrid.spi.view.NodeStatus;
import io.ngrid.spi.view.Schedules;
import io.ngrid.spi.view.Transferred;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;

/**
 * The internal operations that a {@link PlainNode} calls. It also runs on {@link Release#LAST}, which may declare them in other interfaces
 * than this build, so they are found by their signatures.
 */
interface NodeAccess {
    static NodeAccess of(NGridNode node) {
        return (NodeAccess) Proxy.newProxyInstance(
                NodeAccess.class.getClassLoader(), new Class<?>[] {NodeAccess.class}, (_, method, arguments) -> {
                    try {
                        return counterpart(node, method).invoke(node, arguments);
                    } catch (InvocationTargetException e) {
                        throw e.getTargetException();
                    }
                });
    }

    /** The class of the node is not public, so only the methods of its interfaces can be called. */
    private static Method counterpart(NGridNode node, Method wanted) {
        return Stream.of(node.getClass().getInterfaces())
                .flatMap(type -> Stream.of(type.getMethods()))
                .filter(method -> method.getName().equals(wanted.getName())
                        && Arrays.equals(method.getParameterTypes(), wanted.getParameterTypes()))
                .findAny()
                .orElseThrow(() -> new UnsupportedOperationException("the node lacks " + wanted));
    }

    NodeStatus status();

    NodeStatus statusNow();

    Transferred transferLeadership(NodeId to);

    String upgrade(boolean withoutAbsent);

    String promote(NodeId node);

    String remove(NodeId node);

    String replicationQuorum(int value);

    List<HeldElement> held(String queue);

    List<ElementStore.Stamped> damagedElements(String queue);

    String stackTrace(String queue, long sequence);

    List<LockView> locks();

    long raiseTokens(long floor);

    Schedules schedules();
}
