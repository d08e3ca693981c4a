package io.ngrid.testkit;

import io.ngrid.testkit.desk.Desk;
import io.ngrid.testkit.desk.Order;
import java.io.IOException;
import java.util.List;
import java.util.Map;

/**
 * Builds a consumer bundle in memory. It has a component that is injected with the queue {@code orders}, and a private
 * element class.
 */
public final class DeskBundle {
    /** Filter for the service through which a test controls the component. */
    public static final String SERVICE = "(&(objectClass=java.util.function.Function)(component.name=desk))";

    private static final String COMPONENT = """
            <scr:component xmlns:scr="http://www.osgi.org/xmlns/scr/v1.3.0" name="desk" activate="activate" immediate="true">
              <service><provide interface="java.util.function.Function"/></service>
              <reference name="queue" interface="io.ngrid.api.DistributedQueue" target="(ngrid.queue=orders)" bind="setQueue"/>
              <implementation class="io.ngrid.testkit.desk.Desk"/>
            </scr:component>
            """;

    private DeskBundle() {}

    /**
     * Builds the bundle.
     *
     * @return the bytes of the jar
     */
    public static byte[] jar() throws IOException {
        return ComponentJar.of("desk", List.of(Desk.class, Order.class), Map.of("desk", COMPONENT));
    }
}
