package io.ngrid.examples.consumer;

import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.api.DistributedQueue;
import io.ngrid.api.NoQuorumException;
import io.ngrid.api.OperationTimeoutException;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ConsumerTest {
    @TempDir
    Path directory;

    @Test
    void recordsMessagesInOrder() throws Exception {
        Path ledger = directory.resolve("ledger");
        Iterator<Object> responses = List.<Object>of(
                        "p-1-1", new NoQuorumException("1 of 3"), "p-1-2", new OperationTimeoutException("?"), "p-1-3")
                .iterator();
        Consumer consumer = new Consumer(config(ledger));
        consumer.setQueue(queue(responses));
        consumer.start();
        Awaitility.await().forever().until(() -> Files.readAllLines(ledger).size() == 4);
        consumer.stop();

        assertThat(Files.readAllLines(ledger))
                .map(line -> line.substring(line.indexOf(' ') + 1))
                .containsExactly("ok p-1-1", "ok p-1-2", "unknown -", "ok p-1-3");
    }

    @SuppressWarnings("unchecked")
    private DistributedQueue<String> queue(Iterator<Object> responses) {
        return (DistributedQueue<String>) Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {DistributedQueue.class}, (proxy, method, args) -> {
                    Object response = responses.hasNext() ? responses.next() : new NoQuorumException("over");
                    if (response instanceof RuntimeException error) {
                        throw error;
                    }
                    return response;
                });
    }

    private static Consumer.Config config(Path ledger) {
        Map<String, Object> values = Map.of("threads", 1, "ledger", ledger.toString());
        return (Consumer.Config) Proxy.newProxyInstance(
                ConsumerTest.class.getClassLoader(),
                new Class<?>[] {Consumer.Config.class},
                (proxy, method, args) -> values.get(method.getName()));
    }
}
