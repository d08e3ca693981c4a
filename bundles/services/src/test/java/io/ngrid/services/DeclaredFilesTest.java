package io.ngrid.services;

import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.api.QueueSettings;
import io.ngrid.spi.settings.ConfigFile;
import io.ngrid.spi.settings.RefusedFiles;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.Dictionary;
import java.util.Hashtable;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.osgi.framework.BundleContext;
import org.osgi.framework.ServiceRegistration;

/** Tests declarations as configuration files are created, changed and deleted. */
class DeclaredFilesTest {
    private final List<String> refused = new ArrayList<>();
    private final ProposalExecutor proposals = new ProposalExecutor();
    private final GridObjects<QueueSettings> queues =
            new GridObjects<>(ObjectKind.QUEUE, proposals, () -> {}, new RefusedFiles(context()));
    private final DeclaredFiles<QueueSettings> files =
            new DeclaredFiles<>("io.ngrid.queue", queues, new RefusedFiles(context())) {
                @Override
                boolean mayBeHalfWritten(String file, ConfigFile content) {
                    return false; // see EditedFilesTest
                }
            };

    @AfterEach
    void close() {
        files.close();
        proposals.close();
    }

    private BundleContext context() {
        return (BundleContext) Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {BundleContext.class}, (proxy, method, args) -> {
                    if (args[1] instanceof String reason) {
                        refused.add(reason);
                    }
                    return Proxy.newProxyInstance(
                            getClass().getClassLoader(), new Class<?>[] {ServiceRegistration.class}, (p, m, a) -> {
                                if (m.getName().equals("unregister")) {
                                    refused.remove(args[1]);
                                }
                                return null;
                            });
                });
    }

    private static Dictionary<String, Object> file(String file, String... keysAndValues) {
        Dictionary<String, Object> properties =
                new Hashtable<>(Map.of("felix.fileinstall.filename", "file:/etc/" + file + ".cfg"));
        for (int i = 0; i < keysAndValues.length; i += 2) {
            properties.put(keysAndValues[i], keysAndValues[i + 1]);
        }
        return properties;
    }

    private String declared() {
        return queues.declared().toString();
    }

    @Test
    void acceptsSingletonAndFactoryFiles() {
        files.updated(null); // no singleton configuration yet
        files.updated(file("io.ngrid.queue", "name", "plain"));
        files.updated("io.ngrid.queue~a", file("io.ngrid.queue-a", "name", "orders"));
        assertThat(declared()).isEqualTo("[orders, plain]");

        files.updated(null);
        assertThat(declared()).isEqualTo("[orders]");
        files.deleted("io.ngrid.queue~a");
        assertThat(declared()).isEqualTo("[]");
    }

    @Test
    void invalidFileKeepsPreviousSettings() {
        files.updated("a", file("a", "name", "orders"));
        files.updated("a", file("a", "name", "orders", "capacity", "ten"));
        assertThat(declared()).isEqualTo("[orders]");
        assertThat(refused)
                .containsExactly("/etc/a.cfg: capacity = ten is not allowed; allowed: a whole number from 1, or none;"
                        + " its previous settings remain in effect");

        files.updated("a", file("a", "name", "desk"));
        assertThat(declared()).isEqualTo("[desk]");
        assertThat(refused).isEmpty();
    }

    /** The queue was created with a typo in its class list, which has since been fixed in the file. */
    @Test
    void rejectsFileWhileItConflictsWithCluster() {
        FakeNode node = new FakeNode((method, args) -> 0L);
        CurrentNode nodes = new CurrentNode();
        nodes.bind(node, null);
        node.queues.add(QueueSettings.of("parcels", "kryo").withClasses(List.of("com.acme.Parcl")));
        files.updated("a", file("a", "name", "parcels", "codec", "kryo", "classes", "com.acme.Parcel"));
        queues.refresh(context(), nodes);
        queues.refresh(context(), nodes);
        assertThat(refused)
                .containsExactly("/etc/a.cfg: classes has com.acme.Parcel at position 1, where the cluster has"
                        + " com.acme.Parcl, so calls from this container fail; allowed: the cluster's list, optionally followed"
                        + " by more classes; for a class that was renamed or moved: com.acme.Parcl = com.acme.Parcel; to correct"
                        + " the cluster's list while the queue is empty:"
                        + " ngrid:queue-set --classes com.acme.Parcel parcels");

        node.queues.set(0, QueueSettings.of("parcels", "kryo").withClasses(List.of("com.acme.Parcel")));
        queues.invalidate("parcels");
        queues.refresh(context(), nodes);
        assertThat(refused).isEmpty();
    }

    @Test
    void duplicateDeclarationAppliesAfterFirstIsDeleted() {
        files.updated("a", file("a", "name", "orders"));
        files.updated("b", file("b", "name", "orders"));
        assertThat(refused)
                .containsExactly("/etc/b.cfg: name = orders is not allowed: the queue orders is already declared in"
                        + " /etc/a.cfg; the file is ignored");

        files.deleted("a");
        assertThat(declared()).isEqualTo("[orders]");
        assertThat(refused).isEmpty();
    }
}
