package io.ngrid.testkit;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** A bundle that registers a {@link FakeGateway} with many connections and a problem. */
public final class GatewayBundle {
    /** The queue that all clients but the first consume. */
    public static final String QUEUE = "remote";

    /** The client ID and selector of the first connection, whose producer is blocked. */
    public static final String MARKUP = "<img class=injected src=x>";

    private static final String COMPONENT = """
            <scr:component xmlns:scr="http://www.osgi.org/xmlns/scr/v1.3.0" name="gateway">
              <service><provide interface="io.ngrid.api.ClientGateway"/></service>
              <implementation class="io.ngrid.testkit.GatewayBundle$Gateway"/>
            </scr:component>
            """;

    private GatewayBundle() {}

    /** The component, which has 10,000 connections. */
    public static final class Gateway extends FakeGateway {
        /** Connects the clients. */
        public Gateway() {
            problem("The port is busy.");
            connect(MARKUP, blockedProducer("full"), consumer("other").withSelector(MARKUP));
            for (int i = 2; i <= 10_000; i++) {
                connect("client-" + i, consumer(QUEUE));
            }
        }
    }

    /** Builds the bundle. */
    public static byte[] of(String name) throws IOException {
        List<Class<?>> classes = new ArrayList<>(List.of(FakeGateway.class.getNestMembers()));
        classes.add(Gateway.class);
        return ComponentJar.of(name, classes, Map.of("gateway", COMPONENT));
    }
}
