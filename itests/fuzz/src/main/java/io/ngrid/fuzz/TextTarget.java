package io.ngrid.fuzz;

import io.ngrid.api.Codecs;
import io.ngrid.api.ConsumerSettings;
import io.ngrid.api.DistributedQueue;
import io.ngrid.api.NGridConfig;
import io.ngrid.api.NGridException;
import io.ngrid.api.NGridNode;
import io.ngrid.api.Printable;
import io.ngrid.api.QueueConsumer;
import io.ngrid.spi.admin.NodeAdmin;
import io.ngrid.spi.storage.StorageException;
import io.ngrid.spi.view.Actor;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.SplittableRandom;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/** Passes terminal escape sequences and forged log lines to every API that accepts text. */
final class TextTarget implements Target, AutoCloseable {
    private static final String[] UNSAFE = {
        "\n[main] ERROR forged - a line", "\u001b[2J\u001b[31m", "\u202egnp.exe", "\r\u0000\u009b", "'\"\\ {}%s"
    };
    private static final int LONG = 100_000;

    private final NGridNode node;
    private final Path home;
    private final QueueConsumer consumer;

    /** Also makes a worker fail on such text, and waits until the failure has been logged. */
    TextTarget(NGridNode node, Path home) throws Exception {
        this.node = node;
        this.home = Files.createDirectories(home);
        CountDownLatch failed = new CountDownLatch(2);
        DistributedQueue<String> queue = node.queue("nasty", Codecs.string());
        queue.offer(String.join("", UNSAFE));
        this.consumer = QueueConsumer.start(queue, ConsumerSettings.DEFAULT, element -> {
            failed.countDown();
            throw new UnsupportedOperationException("cannot handle " + element, new RuntimeException(element));
        });
        if (!failed.await(60, TimeUnit.SECONDS)) {
            throw new IllegalStateException("the element was not redelivered to the worker");
        }
    }

    @Override
    public synchronized void attempt(SplittableRandom random) { // a node writes only one backup at a time
        String unsafe = UNSAFE[random.nextInt(UNSAFE.length)];
        String text = "a" + (random.nextInt(4) == 0 ? unsafe.repeat(LONG / unsafe.length()) : unsafe);
        assertRejected(() -> node.queue(text, Codecs.string()));
        assertRejected(() -> node.map(text, Codecs.string(), Codecs.string()));
        assertRejected(() -> NGridConfig.builder().nodeId(text).build());
        assertRejected(() -> NGridConfig.builder().peers("127.0.0.1:" + text).build());
        assertRejected(() -> node.queue("nasty", Codecs.string()).admin().move(1, text));
        ((NodeAdmin) node).audit(new Actor(text, Actor.Channel.SHELL), "queue-purge", text, false, text);
        if (text.length() < LONG / 2 && text.indexOf('\0') < 0) { // otherwise it is not a valid path
            Path backup = home.resolve(text.replace('/', '-') + random.nextInt());
            ((NodeAdmin) node).backup(backup, line -> {});
            assertRejected(() -> ((NodeAdmin) node).backup(backup, line -> {}));
        }
    }

    /** Expects a rejection whose message is a single printable line. */
    private static void assertRejected(Runnable call) {
        try {
            call.run();
        } catch (NGridException | StorageException e) {
            String message = String.valueOf(e.getMessage());
            if (!Printable.message(message).equals(message)) {
                throw new IllegalStateException("an error message is not printable: " + Printable.of(message), e);
            }
            return;
        } catch (IllegalArgumentException e) {
            return; // from a backup; the code that displays the message escapes it
        }
        throw new IllegalStateException("the input was not rejected");
    }

    @Override
    public void close() {
        consumer.close();
    }
}
