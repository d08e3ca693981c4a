package io.ngrid.testkit;

import io.ngrid.testkit.worker.DrainProbe;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** A bundle with two {@link DrainProbe}s: one is a worker service, the other opens its own consumer on an injected queue. */
public final class WorkerBundle {
    /** The symbolic name of the bundle. */
    public static final String NAME = "drain-probe";

    /** The queues of the two workers. */
    public static final List<String> QUEUES = List.of("service", "own");

    /** The journal while both workers handle the element {@code slow}. */
    public static final List<String> BUSY = List.of("service busy", "own busy");

    /** The journal, in any order, after both have drained and started again. */
    public static final List<String> DRAINED = List.of(
            "service busy",
            "own busy",
            "service slow attempt=1",
            "own slow attempt=1",
            "service prefetched attempt=1",
            "own prefetched attempt=1");

    private static final String COMPONENT = """
            <scr:component xmlns:scr="http://www.osgi.org/xmlns/scr/v1.3.0" name="%s" immediate="true">
              <property name="journal" value="%s"/>
              %s
              <reference name="a" interface="io.ngrid.api.DistributedQueue" target="(ngrid.queue=service)" bind="addQueue"/>
              <reference name="b" interface="io.ngrid.api.DistributedQueue" target="(ngrid.queue=own)" bind="addQueue"/>
              <implementation class="io.ngrid.testkit.worker.DrainProbe"/>
            </scr:component>
            """;

    private static final String SERVICE = """
            <property name="ngrid.queue" value="service"/>
            <property name="ngrid.prefetch" value="1"/>
            <service><provide interface="io.ngrid.api.DeliveryListener"/></service>
            """;

    private WorkerBundle() {}

    /**
     * Builds the bundle.
     *
     * @param journal the file to which the workers append
     * @return the bytes of the jar
     */
    public static byte[] jar(Path journal) throws IOException {
        return ComponentJar.of(
                NAME,
                List.of(DrainProbe.class),
                Map.of(
                        "service", COMPONENT.formatted("service", journal, SERVICE),
                        "own", COMPONENT.formatted("own", journal, "")));
    }
}
