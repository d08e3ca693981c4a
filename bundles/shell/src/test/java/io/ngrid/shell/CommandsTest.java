package io.ngrid.shell;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ngrid.api.DeliverySettings;
import io.ngrid.api.DistributedQueue;
import io.ngrid.api.FullPolicy;
import io.ngrid.api.NGridNode;
import io.ngrid.api.QueueSettings;
import io.ngrid.spi.view.NodeStatus;
import io.ngrid.spi.view.NodeView;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.lang.reflect.Field;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.apache.karaf.shell.api.console.Session;
import org.junit.jupiter.api.Test;

/** Commands on a node whose published status is out of date. */
class CommandsTest {
    private static final String ORDERS = "orders";

    private DeliverySettings settings = DeliverySettings.UNSET;
    private long size = 7;
    private long dead;
    private long redriven;

    private static <T> T fake(Class<T> type, InvocationHandler answers) {
        return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, answers));
    }

    private NodeView view() {
        DistributedQueue<?> queue = fake(DistributedQueue.class, (self, method, args) -> redriven);
        NGridNode node = fake(
                NGridNode.class,
                (self, method, args) ->
                        method.getName().equals("queues") ? List.of(QueueSettings.of(ORDERS, "string")) : queue);
        return fake(NodeView.class, (self, method, args) -> switch (method.getName()) {
            case "status" -> TablesTest.status(List.of());
            case "statusNow" -> TablesTest.status(List.of(currentQueue()));
            case "node" -> node;
            default -> throw new AssertionError(method);
        });
    }

    private NodeStatus.QueueView currentQueue() {
        return new NodeStatus.QueueView(
                ORDERS,
                "string",
                List.of(),
                size,
                10,
                FullPolicy.REJECT,
                7,
                0,
                0,
                settings,
                new NodeStatus.DeliveryView("orders.dlq", 2, 1, dead, 0, 0, 0, 0, 0, ""),
                0,
                0);
    }

    /** Injects a field, as Karaf does. */
    private static void set(NodeCommand command, String name, Object value) {
        for (Class<?> type = command.getClass(); type != null; type = type.getSuperclass()) {
            for (Field field : type.getDeclaredFields()) {
                if (field.getName().equals(name)) {
                    try {
                        field.setAccessible(true);
                        field.set(command, value);
                        return;
                    } catch (IllegalAccessException e) {
                        throw new AssertionError(e);
                    }
                }
            }
        }
        throw new AssertionError(name);
    }

    private String run(NodeCommand command) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        command.run(view(), new PrintStream(bytes, true, StandardCharsets.UTF_8));
        return bytes.toString(StandardCharsets.UTF_8).strip();
    }

    @Test
    void showsRecentChanges() {
        assertThat(run(new QueueListCommand())).contains(ORDERS);
        NodeCommand info = new QueueInfoCommand();
        set(info, "queue", ORDERS);
        assertThat(run(info)).contains("Capacity");
    }

    /** As with bin/client -b. */
    @Test
    void confirmationWithoutTerminalSuggestsForce() {
        for (NodeCommand command : List.of(new QueueDeleteCommand(), new QueuePurgeCommand())) {
            set(command, "queue", ORDERS);
            set(command, "session", fake(Session.class, (self, method, args) -> {
                throw new UnsupportedOperationException();
            }));
            assertThatThrownBy(() -> run(command))
                    .isInstanceOf(IllegalStateException.class)
                    .hasMessageContaining("nothing was changed")
                    .hasMessageContaining("--force");
            set(command, "force", true);
            assertThat(run(command)).isEqualTo("done");
        }
    }

    @Test
    void redriveExplainsRemainingDeadLetters() {
        NodeCommand redrive = new QueueRedriveCommand();
        set(redrive, "queue", ORDERS);
        redriven = 95;
        assertThat(run(redrive)).isEqualTo("put back 95");
        redriven = 0;
        dead = 1_766;
        assertThat(run(redrive)).isEqualTo("put back 0 of 1766: queue orders is full, its capacity is 10 elements");
        size = 0;
        settings = settings.withCapacityBytes(1_000L);
        assertThat(run(redrive)).contains("put back 0 of 1766: ").contains("1000 bytes");
        redriven = 5;
        set(redrive, "max", 5L);
        assertThat(run(redrive)).isEqualTo("put back 5 of 1771");
    }
}
