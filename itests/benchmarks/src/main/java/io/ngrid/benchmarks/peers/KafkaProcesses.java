package io.ngrid.benchmarks.peers;

import io.ngrid.benchmarks.peers.driver.KafkaBrokerMain;
import io.ngrid.benchmarks.peers.driver.KafkaMain;
import io.ngrid.testkit.Ports;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.IntFunction;

/** Three Kafka brokers that are also the controllers, and a client. */
final class KafkaProcesses extends PeerProcesses {
    KafkaProcesses(Path directory) {
        super(directory);
    }

    @Override
    void launch() throws IOException {
        int[] ports = Ports.free(2 * COUNT);
        IntFunction<String> broker = number -> LOOPBACK + ports[number];
        IntFunction<String> controller = number -> LOOPBACK + ports[COUNT + number];
        for (int number = 0; number < COUNT; number++) {
            String name = "broker-" + number;
            Path home = Files.createDirectories(directory().resolve(name));
            Path settings = Files.write(
                    home.resolve("server.properties"),
                    List.of(
                            "process.roles=broker,controller",
                            "node.id=" + number,
                            "log.dirs=" + home.resolve("data"),
                            "listeners=PLAINTEXT://" + broker.apply(number) + ",CONTROLLER://"
                                    + controller.apply(number),
                            "controller.listener.names=CONTROLLER",
                            "controller.quorum.voters=" + join(other -> other + "@" + controller.apply(other)),
                            "offsets.topic.num.partitions=1",
                            "share.coordinator.state.topic.num.partitions=1",
                            "min.insync.replicas=2",
                            "auto.create.topics.enable=false",
                            // Bounds the disk space of a long warm-up. The consumer lags by far less.
                            "log.retention.bytes=" + (1L << 30),
                            "log.retention.check.interval.ms=5000",
                            "log.segment.delete.delay.ms=1000",
                            "log.cleaner.dedupe.buffer.size=8388608"));
            startServer(name, java(name, KafkaBrokerMain.class, settings.toString()));
        }
        startApplication("client", KafkaMain.class, join(broker));
    }
}
