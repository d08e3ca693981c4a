package io.ngrid.management.jmx;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import javax.management.JMException;
import javax.management.MBeanServer;
import javax.management.MBeanServerFactory;
import javax.management.ObjectName;
import javax.management.timer.Timer;
import javax.management.timer.TimerMBean;
import org.junit.jupiter.api.Test;

class ServerRegistryTest {
    private final MBeanServer fallback = MBeanServerFactory.newMBeanServer();
    private final ServerRegistry registry = new ServerRegistry(fallback);
    private final MBeanServer first = MBeanServerFactory.newMBeanServer();
    private final MBeanServer second = MBeanServerFactory.newMBeanServer();

    private Runnable register(String name) {
        return registry.register("io.ngrid:name=" + name, TimerMBean.class, new Timer());
    }

    private static List<String> names(MBeanServer server) throws JMException {
        return server.queryNames(new ObjectName("io.ngrid:*"), null).stream()
                .map(name -> name.getKeyProperty("name"))
                .sorted()
                .toList();
    }

    @Test
    void usesTheFallbackOnlyWithoutAnotherServer() throws JMException {
        register("a");
        assertThat(names(fallback)).containsExactly("a");

        registry.add(first);
        assertThat(names(fallback)).isEmpty();

        registry.remove(first);
        assertThat(names(fallback)).containsExactly("a");

        registry.add(fallback);
        registry.add(second);
        assertThat(names(fallback)).containsExactly("a");
    }

    @Test
    void followsServersThatComeAndGo() throws JMException {
        Runnable removeA = register("a");
        registry.add(first);
        register("b");
        assertThat(names(first)).containsExactly("a", "b");

        removeA.run();
        registry.add(second);
        assertThat(names(first)).containsExactly("b");
        assertThat(names(second)).containsExactly("b");

        registry.remove(first);
        register("c");
        assertThat(names(first)).isEmpty();
        assertThat(names(second)).containsExactly("b", "c");
    }

    @Test
    void leavesAnotherMBeanWithTheSameName() throws JMException {
        first.registerMBean(new Timer(), new ObjectName("io.ngrid:name=a"));
        registry.add(first);
        register("a").run();
        registry.remove(first);

        assertThat(names(first)).containsExactly("a");
    }
}
