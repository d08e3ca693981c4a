package io.ngrid.itests.karaf;

import static org.awaitility.Awaitility.await;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.Function;
import org.osgi.framework.BundleContext;
import org.osgi.framework.ServiceReference;

/**
 * Installs the consumer bundle of {@code DeskBundle} and declares its queue. The bundle takes commands as strings,
 * because the tests share no class with it.
 */
final class OrderDesk {
    /** The system property with the path of the bundle. */
    static final String JAR = "ngrid.desk";

    private final BundleContext context;

    /** Installs the bundle unless an earlier test has done so. */
    OrderDesk(BundleContext context) throws Exception {
        this.context = context;
        Path queue = Path.of(System.getProperty("karaf.etc"), "io.ngrid.queue-orders.cfg");
        if (!Files.exists(queue)) {
            Files.writeString(queue, "name = orders\ncodec = kryo\nclasses = io.ngrid.testkit.desk.Order\n");
        }
        context.installBundle("file:" + System.getProperty(JAR)).start();
    }

    /** Waits for the component, which requires the queue's service. */
    @SuppressWarnings({"unchecked", "rawtypes"})
    Function<String, String> component() throws Exception {
        String filter = "(component.name=desk)";
        await("the desk")
                .atMost(Containers.TIMEOUT)
                .until(() ->
                        !context.getServiceReferences(Function.class, filter).isEmpty());
        ServiceReference<Function> found =
                context.getServiceReferences(Function.class, filter).iterator().next();
        return context.getService(found);
    }
}
