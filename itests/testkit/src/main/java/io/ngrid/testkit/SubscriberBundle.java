package io.ngrid.testkit;

import io.ngrid.testkit.worker.SubscriberProbe;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** A bundle with two {@link SubscriberProbe}s on the topic {@code orders}: one with the subscription {@code billing}, and one without. */
public final class SubscriberBundle {
    private static final String COMPONENT = """
            <scr:component xmlns:scr="http://www.osgi.org/xmlns/scr/v1.3.0" name="%s">
              <property name="journal" value="%s"/>
              <property name="ngrid.topic" value="orders"/>
              %s
              <service><provide interface="io.ngrid.api.QueueListener"/></service>
              <implementation class="io.ngrid.testkit.worker.SubscriberProbe"/>
            </scr:component>
            """;

    private SubscriberBundle() {}

    /**
     * Builds the bundle.
     *
     * @param durable the journal of the listener with the durable subscription
     * @param temporary the journal of the other
     * @return the bytes of the jar
     */
    public static byte[] jar(Path durable, Path temporary) throws IOException {
        String billing = "<property name=\"ngrid.subscription\" value=\"billing\"/>";
        return ComponentJar.of(
                "subscriber-probe",
                List.of(SubscriberProbe.class),
                Map.of(
                        "durable", COMPONENT.formatted("durable", durable, billing),
                        "temporary", COMPONENT.formatted("temporary", temporary, "")));
    }
}
