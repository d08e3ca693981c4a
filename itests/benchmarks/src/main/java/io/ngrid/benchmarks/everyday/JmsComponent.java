package io.ngrid.benchmarks.everyday;

import io.ngrid.benchmarks.cluster.CommandLoop;
import io.ngrid.benchmarks.processes.node.Command;
import io.ngrid.benchmarks.processes.node.LogCounts;
import io.ngrid.benchmarks.processes.node.NodeMonitor;
import io.ngrid.spi.admin.NodeAdmin;
import jakarta.jms.ConnectionFactory;
import java.util.UUID;
import org.osgi.framework.BundleContext;
import org.osgi.framework.ServiceRegistration;

/** The application in Karaf. Declarative Services injects its connection factory, and creates it again for a new one. */
public final class JmsComponent {
    private final String id = UUID.randomUUID().toString();
    private final ConnectionFactory factory;
    private final NodeAdmin node;
    private final NodeMonitor monitor;
    private final ServiceRegistration<?> commands;

    /** Called by Declarative Services. */
    public JmsComponent(BundleContext context, ConnectionFactory factory, NodeAdmin node) {
        this.factory = factory;
        this.node = node;
        monitor = new NodeMonitor(node);
        CommandLoop.Handler handler = this::handle;
        commands = context.registerService(CommandLoop.Handler.class, handler, null);
    }

    /** Called by Declarative Services. */
    public void deactivate() {
        commands.unregister();
    }

    private String handle(String[] words) throws Exception {
        Command command = Command.valueOf(words[0]);
        if (command == Command.JMS_ROUND) {
            Meter meter = new Meter(Long.parseLong(words[3]), () -> LogCounts.of(node));
            return JmsPattern.valueOf(words[2])
                    .measure(factory, words[1], Integer.parseInt(words[4]), meter)
                    .toString();
        }
        return command == Command.FACTORY_ID ? id : monitor.apply(command);
    }
}
