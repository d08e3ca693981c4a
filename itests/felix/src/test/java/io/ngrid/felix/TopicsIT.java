package io.ngrid.felix;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.ngrid.testkit.SubscriberBundle;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.osgi.framework.Bundle;

/** A topic file, a subscription file and two listener components, through updates of NGrid's bundles. */
class TopicsIT {
    private static final String TOPIC =
            "(&(objectClass=io.ngrid.api.DistributedTopic)(ngrid.topic=orders)(ngrid.codec=string))";
    private static final String READY = "(objectClass=io.ngrid.api.ClusterReady)";

    @TempDir
    Path directory;

    /** Uses reflection, because the API is loaded from a bundle. */
    private static void publish(Object topic, String element) throws Exception {
        topic.getClass().getMethod("publish", Object.class).invoke(topic, element);
    }

    private static int subscriptions(Object topic) throws Exception {
        return ((List<?>) topic.getClass().getMethod("subscriptions").invoke(topic)).size();
    }

    private static void awaitJournal(Path journal, String... lines) {
        await().atMost(Container.TIMEOUT)
                .untilAsserted(() -> assertThat(Files.readAllLines(journal)).containsExactly(lines));
    }

    @Test
    @Tag("hosts")
    void selectorsInFilesHoldWithoutTheAmqpServer() throws Exception {
        try (Container container = new Container(directory.resolve("cache"))) {
            container.configure("io.ngrid.topic~a", Map.of("name", "orders"));
            Map<String, String> selectors =
                    Map.of("urgent", "JMSPriority > 4", "normal", "JMSPriority = 4", "invalid", "a ==");
            for (Map.Entry<String, String> queue : selectors.entrySet()) {
                container.configure(
                        "io.ngrid.queue~" + queue.getKey(),
                        Map.of(
                                "name",
                                queue.getKey(),
                                "topic",
                                "orders",
                                "filter",
                                "selector(" + queue.getValue() + ")"));
            }
            String data = directory.resolve("data").toString();
            container.configure(
                    "io.ngrid.node", Map.of("port", "0", "data.directory", data, "operation.timeout", "60s"));
            container.reference(READY);

            publish(container.service(TOPIC), "normal");

            assertThat((Collection<?>) container.service("(ngrid.queue=urgent)"))
                    .isEmpty();
            assertThat((Collection<?>) container.service("(ngrid.queue=normal)"))
                    .hasSize(1);
            Collection<?> invalid = (Collection<?>) container.service("(ngrid.queue=invalid)");
            assertThatThrownBy(invalid::size).hasMessageContaining("invalid filter");
        }
    }

    @Test
    @Tag("hosts")
    void listenersGetEveryPublicationOrAreNotified() throws Exception {
        Path durable = Files.createFile(directory.resolve("durable"));
        Path temporary = Files.createFile(directory.resolve("temporary"));
        try (Container container = new Container(directory.resolve("cache"))) {
            container.configure("io.ngrid.topic~a", Map.of("name", "orders"));
            container.configure("io.ngrid.queue~a", Map.of("name", "audit", "topic", "orders"));
            String data = directory.resolve("data").toString();
            container.configure(
                    "io.ngrid.node", Map.of("port", "0", "data.directory", data, "operation.timeout", "60s"));
            container.reference(READY);
            Object topic = container.service(TOPIC);
            Bundle listeners = container.install(SubscriberBundle.jar(durable, temporary));
            publish(topic, "first");

            container.update(container.bundle("io.ngrid.node"));
            publish(topic, "after node");
            awaitJournal(temporary, "first", "after node");
            assertThat(subscriptions(topic)).isEqualTo(3);
            assertThat(container.has("(|(ngrid.queue=temporary:*)(ngrid.queue=topic:*))"))
                    .isFalse();

            Bundle services = container.bundle("io.ngrid.services");
            services.stop(); // or the update and the refresh would each restart it, with one notification each
            container.update(services);
            services.start();
            awaitJournal(temporary, "first", "after node", "missed");
            Object next = container.service(TOPIC);
            publish(next, "after services");
            awaitJournal(temporary, "first", "after node", "missed", "after services");
            awaitJournal(durable, "first", "after node", "after services");
            assertThat(subscriptions(next)).isEqualTo(3);

            listeners.stop();
            assertThat(subscriptions(next)).isEqualTo(2);
            publish(next, "while stopped");
            listeners.start();
            publish(next, "last");
            awaitJournal(temporary, "first", "after node", "missed", "after services", "last");
            awaitJournal(durable, "first", "after node", "after services", "while stopped", "last");
            assertThat((Collection<?>) container.service("(ngrid.queue=audit)")).hasSize(5);

            container.restart(container.bundle("io.ngrid.node"));
            container.reference(READY);
            assertThat(subscriptions(container.service(TOPIC)))
                    .as("the temporary subscription was replaced")
                    .isEqualTo(3);
        }
    }
}
