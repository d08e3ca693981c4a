package io.ngrid.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.api.Codec;
import io.ngrid.api.Codecs;
import io.ngrid.api.DistributedQueue;
import io.ngrid.api.DistributedTopic;
import io.ngrid.api.HeaderFilter;
import io.ngrid.api.HeldLock;
import io.ngrid.api.NGridNode;
import io.ngrid.api.OfferOptions;
import io.ngrid.api.OfferResult;
import io.ngrid.api.QueueSettings;
import io.ngrid.spi.view.NodeView;
import io.ngrid.spi.view.Selection;
import io.ngrid.testkit.Timeouts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A number that an application has stored names no other element, and no later lock [M11]. */
class NumbersAfterLoadTest {
    private static final Codec<String> TEXT = Codecs.string();

    @TempDir
    Path directory;

    private NGridNode start(String name) {
        return NGridNodes.start(
                Timeouts.config().port(0).dataDirectory(directory.resolve(name)).build());
    }

    private static long offer(NGridNode node, String queue, String element) {
        return node.queue(queue, TEXT).offer(element, OfferOptions.NONE).sequence();
    }

    private static long token(NGridNode node) throws InterruptedException {
        try (HeldLock lock = node.lock("report").acquire()) {
            return lock.token();
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void noNumberOfTheSourceRepeatsAfterALoad(boolean imports) throws IOException, InterruptedException {
        long highest = 0;
        try (NGridNode source = start("source")) {
            offer(source, "saved", "ann");
            ((NodeView) source).backup(directory.resolve("backup"), _ -> {});
            for (int i = 0; i < 20; i++) {
                highest = Math.max(offer(source, "saved", "later"), token(source));
            }
        }
        try (NGridNode target = start("target")) {
            offer(target, "existing", "bob");
            offer(target, "deleted", "cy");
            target.deleteQueue("deleted", true);
            if (imports) {
                Path file = Files.writeString(
                        directory.resolve("data.jsonl"),
                        "{\"queue\":\"saved\",\"codec\":\"string\"}\n{\"queue\":\"saved\",\"element\":\"ann\"}\n");
                ((NodeView) target).importLines(file, false, _ -> {});
            } else {
                ((NodeView) target).restore(directory.resolve("backup"), Selection.ALL, false, _ -> {});
            }

            assertThat(target.queue("saved", TEXT).cancel(1)).isFalse();
            assertThat(offer(target, "existing", "dee")).isGreaterThan(highest);
        }
        try (NGridNode target = start("target")) {
            target.createQueue(QueueSettings.of("deleted", "string"));

            assertThat(token(target)).isGreaterThan(highest);
            for (String queue : List.of("saved", "existing", "deleted", "new")) {
                assertThat(offer(target, queue, "eve")).as(queue).isGreaterThan(highest);
            }
            assertThat(target.queue("saved", TEXT).pollBatch(9)).containsExactly("ann", "eve");
            assertThat(target.queue("existing", TEXT).pollBatch(9)).containsExactly("bob", "dee", "eve");
        }
    }

    @Test
    void theResultOfAPublicationCancelsNothing() {
        try (NGridNode node = start("node")) {
            DistributedTopic<String> reminders = node.topic("reminders", TEXT);
            DistributedQueue<String> mail = reminders.subscribe("mail", HeaderFilter.ALL);
            OfferOptions once = OfferOptions.NONE.withDeduplicationKey("ann");

            List<OfferResult> results = List.of(
                    reminders.publish("ann", once),
                    reminders.publish("ann", once),
                    reminders.publishAsync("bob", OfferOptions.NONE).join());

            assertThat(results)
                    .allSatisfy(
                            result -> assertThat(mail.cancel(result.sequence())).isFalse());
            assertThat(mail.pollBatch(9)).containsExactly("ann", "bob");
        }
    }
}
