package io.ngrid.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import io.ngrid.api.Codec;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.locks.Lock;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * No call of an application waits in a monitor, which would pin a virtual thread on JDK 21 to 23. To fix a violation, hold a {@code ReentrantLock}
 * instead, or wait outside the monitor with {@code Waiters}.
 */
class MonitorWaitsTest {
    private static final List<String> EXCEPTIONS = List.of(
            // Only NGrid's own platform threads wait here. Other threads enter the monitor meanwhile, because
            // Object.wait releases it.
            "Acknowledger.awaitWork",
            "ListenerThread.awaitSignal",
            "ListenerThread.backOff",
            "PrefetchBuffer.take",
            "SingletonRunner.awaitClose",
            "SingletonRunner.waitForEnd",
            "TaskTimer.awaitDue",
            // The lanes of a node call these.
            "BatchFlusher.process",
            "BatchFlusher.truncate",
            "CheckpointStore.release",
            "CheckpointStore.relist",
            "NettyTransport.start",
            "NettyTransport.startOnCurrentThread",
            // The threads of the AMQP server call these.
            "Claim.attempt",
            "Claim.join",
            "Claim.leave",
            "Claim.restore",
            "OwnedTemporary.end",
            "OwnedTemporary.moveTo",
            "OwnedTemporary.moveUnlessEnded",
            "SharedCatchUp.join",
            "SharedCatchUp.start",
            "VolatileSubscription.end",
            "VolatileSubscription.own",
            // The JMS client closes a context on a platform thread of its own.
            "ClosingProxy.of",
            // The container and NGrid's own threads call these when a bundle or a configuration file changes.
            "AmqpComponent.deactivate",
            "AmqpComponent.updatePolicies",
            "AmqpComponent.updated",
            "DeclaredFiles.deleted",
            "DeclaredFiles.recheck",
            "DeclaredFiles.settle",
            "DeclaredFiles.updated",
            "IgnoredFiles.update",
            "JmsComponent$NamedFiles.updated",
            "JmsComponent.updated",
            "LocalLogins.apply",
            "NodeRunner.configure",
            "NodeRunner.retry",
            "NodeRunner.stop",
            "NodeRunner.unconfigure",
            "RememberedIdentity.check",
            "ScheduleFiles.recheck",
            "ScheduleFiles.updated",
            // These take the lock of a file that no other thread is writing.
            "Reserve.allocate",
            "Reserve.close",
            "Reserve.release",
            "SegmentedLog.read",
            "VoteFile.validSlots",
            "VoteFile.write",
            "VoteFile.writeCopy",
            // These only join threads that have never started.
            "LossCallback.report",
            "RebindingTemporaryQueue.adopt",
            "RebindingTemporaryQueue.onMissed",
            // This creates a lambda in the monitor, and runs it outside.
            "RenewedLock.lose");

    @Test
    void onlyTheListedMethodsWaitInAMonitor() throws IOException {
        Map<String, String> found = waitsIn(new ClassFileImporter()
                .withImportOption(ImportOption.Predefined.DO_NOT_INCLUDE_TESTS)
                .withImportOption(location -> Stream.of("testkit", "testlog", "jms/shaded", "examples", "demo")
                        .noneMatch(name -> location.contains("/io/ngrid/" + name + "/")))
                .importPackages("io.ngrid"));

        assertThat(found.entrySet())
                .as("methods that wait in a monitor, with their calls")
                .filteredOn(method -> !EXCEPTIONS.contains(method.getKey()))
                .isEmpty();
        assertThat(EXCEPTIONS)
                .as("exceptions that are no longer needed")
                .filteredOn(method -> !found.containsKey(method))
                .isEmpty();
    }

    @Test
    void detectsPlantedWaits() throws IOException {
        Map<String, String> found =
                waitsIn(new ClassFileImporter().importClasses(Planted.class, Source.class, SlowSource.class));

        assertThat(found.keySet())
                .map(method -> method.substring(method.indexOf('.') + 1))
                .containsExactlyInAnyOrder(
                        "waits",
                        "joinsInBlock",
                        "callsImplementation",
                        "joinsInLambda",
                        "computes",
                        "locks",
                        "callsCodec");
        assertThat(found.values()).contains("MonitorWaitsTest$SlowSource.next > CompletableFuture.join");
    }

    private static Map<String, String> waitsIn(JavaClasses classes) throws IOException {
        List<byte[]> files = new ArrayList<>();
        for (JavaClass type : classes) {
            try (InputStream bytes =
                    type.getSource().orElseThrow().getUri().toURL().openStream()) {
                files.add(bytes.readAllBytes());
            }
        }
        return MonitorWaits.in(files);
    }

    interface Source {
        String next();
    }

    record SlowSource(CompletableFuture<String> result) implements Source {
        @Override
        public String next() {
            return result.join();
        }
    }

    /** Only the last two methods obey the rule. */
    static final class Planted {
        private final CompletableFuture<String> result = new CompletableFuture<>();
        private int calls;

        synchronized void waits() throws InterruptedException {
            while (calls == 0) {
                wait();
            }
        }

        String joinsInBlock() {
            synchronized (this) {
                return result.join();
            }
        }

        synchronized String callsImplementation(Source source) {
            return source.next();
        }

        synchronized void joinsInLambda(List<CompletableFuture<String>> results) {
            results.forEach(each -> each.join());
        }

        String computes(ConcurrentHashMap<String, String> map) {
            return map.computeIfAbsent("key", key -> result.join());
        }

        synchronized void locks(Lock lock) {
            lock.lock();
            try {
                calls++;
            } finally {
                lock.unlock();
            }
        }

        synchronized byte[] callsCodec(Codec<String> codec) {
            return codec.encode("value");
        }

        String joinsAfterBlock() {
            synchronized (this) {
                calls++;
            }
            return result.join();
        }

        synchronized void handsOver(Executor executor) {
            executor.execute(() -> result.join());
        }
    }
}
