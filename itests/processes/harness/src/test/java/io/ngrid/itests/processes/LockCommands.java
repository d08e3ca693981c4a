package io.ngrid.itests.processes;

import io.ngrid.api.AtomicResult;
import io.ngrid.api.ClusterSingleton;
import io.ngrid.api.Codecs;
import io.ngrid.api.DistributedQueue;
import io.ngrid.api.HeldLock;
import io.ngrid.api.NGridException;
import io.ngrid.api.NGridNode;
import io.ngrid.api.SingletonRegistration;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * The commands of a {@link PlainNode} for locks. Leases are in milliseconds, and times are those of the wall clock.
 *
 * <pre>
 * fence LEASE      acquires a lock and offers its token under it until the cluster refuses, then repeats;
 *                  prints "wrote TOKEN" and "fenced TOKEN"
 * chain            prints "chain TOKEN ...": the offered tokens, in the order of the log
 * singleton LEASE  registers a singleton that prints "started TOKEN TIME" and "stopped TOKEN TIME"
 * holds            prints "holds HELD STATUS": isHeld, and the status of a step under the singleton's lock
 * withdraw         closes that registration
 * </pre>
 */
final class LockCommands {
    private static final List<SingletonRegistration> REGISTRATIONS = new ArrayList<>();

    private LockCommands() {}

    static void run(NGridNode node, String[] command) {
        DistributedQueue<String> chain = node.queue("chain", Codecs.string());
        switch (command[0]) {
            case "fence" -> {
                Thread thread = new Thread(() -> fence(node, chain, lease(command)), "fence");
                thread.setDaemon(true);
                thread.start();
            }
            case "chain" -> PlainNode.print("chain " + String.join(" ", chain));
            case "singleton" -> REGISTRATIONS.add(node.singleton("job", lease(command), new Job()));
            case "holds" -> {
                HeldLock lock = Job.latest;
                PlainNode.print("holds " + lock.isHeld() + " "
                        + node.atomically(lock.holding()).status());
            }
            default -> REGISTRATIONS.remove(0).close();
        }
    }

    private static Duration lease(String[] command) {
        return Duration.ofMillis(Long.parseLong(command[1]));
    }

    /** Never asks {@link HeldLock#isHeld}, like a holder that is frozen just after asking. */
    private static void fence(NGridNode node, DistributedQueue<String> chain, Duration lease) {
        while (true) {
            try (HeldLock lock = node.lock("fence", lease).acquire()) {
                while (write(node, chain, lock)) {
                    Thread.sleep(20);
                }
                PlainNode.print("fenced " + lock.token());
            } catch (InterruptedException e) {
                return;
            }
        }
    }

    private static boolean write(NGridNode node, DistributedQueue<String> chain, HeldLock lock) {
        try {
            AtomicResult result = node.atomically(lock.holding(), chain.offering(String.valueOf(lock.token())));
            if (result.status() == AtomicResult.Status.LOCK_LOST) {
                return false;
            }
            PlainNode.print("wrote " + lock.token());
        } catch (NGridException e) {
            System.err.println("write failed: " + e);
        }
        return true;
    }

    private static final class Job implements ClusterSingleton {
        static volatile HeldLock latest;

        private long token;

        @Override
        public void start(HeldLock lock) {
            latest = lock;
            token = lock.token();
            PlainNode.print("started " + token + " " + System.currentTimeMillis());
        }

        @Override
        public void stop() {
            PlainNode.print("stopped " + token + " " + System.currentTimeMillis());
        }
    }
}
