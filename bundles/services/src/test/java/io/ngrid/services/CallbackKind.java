package io.ngrid.services;

import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.api.BatchListener;
import io.ngrid.api.ClusterSingleton;
import io.ngrid.api.Codec;
import io.ngrid.api.CodecFactory;
import io.ngrid.api.Codecs;
import io.ngrid.api.ConfigurationException;
import io.ngrid.api.ConsumerSettings;
import io.ngrid.api.DeliveryListener;
import io.ngrid.api.DistributedLock;
import io.ngrid.api.DistributedMap;
import io.ngrid.api.DistributedQueue;
import io.ngrid.api.ElementState;
import io.ngrid.api.HeldEntry;
import io.ngrid.api.HeldLock;
import io.ngrid.api.MapEventListener;
import io.ngrid.api.MapListener;
import io.ngrid.api.NGridListener;
import io.ngrid.api.OfferOptions;
import io.ngrid.api.QueueConsumer;
import io.ngrid.api.QueueListener;
import io.ngrid.api.QueueSettings;
import io.ngrid.api.TemporaryQueue;
import io.ngrid.node.NGridBackups;
import io.ngrid.node.client.ListenerHost;
import io.ngrid.spi.view.NodeView;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** The rows of {@link CallbackMisbehaviourTest}: every way in which NGrid runs application code. */
enum CallbackKind {
    COMPLETION(CompletableFuture.class, RunsOn.CALLBACK_THREAD),
    POLL_COMPLETION(CompletableFuture.class, RunsOn.CALLBACK_THREAD),
    RECEIVE_COMPLETION(CompletableFuture.class, RunsOn.CALLBACK_THREAD),
    FAILED_CREATION_COMPLETION(CompletableFuture.class, RunsOn.CALLBACK_THREAD),
    UNDECODABLE_POLL_COMPLETION(CompletableFuture.class, RunsOn.CALLBACK_THREAD),
    ASYNC_DECODER(Codec.class, RunsOn.CALLBACK_THREAD),
    LISTENER_DECODER(Codec.class, RunsOn.DEDICATED_THREAD),
    WORKER_DECODER(Codec.class, RunsOn.DEDICATED_THREAD),
    BLOCKING_DECODER(Codec.class, RunsOn.CALLER),
    LISTED_ELEMENT_DECODER(Codec.class, RunsOn.CALLER),
    ENCODER(Codec.class, RunsOn.CALLER),
    CODEC_FACTORY(CodecFactory.class, RunsOn.CALLER),
    MAP_LISTENER(MapListener.class, RunsOn.DEDICATED_THREAD),
    MAP_EVENT_LISTENER(MapEventListener.class, RunsOn.DEDICATED_THREAD),
    NODE_LISTENER(NGridListener.class, RunsOn.DEDICATED_THREAD),
    WORKER(QueueListener.class, RunsOn.DEDICATED_THREAD),
    DELIVERY_WORKER(DeliveryListener.class, RunsOn.DEDICATED_THREAD),
    BATCH_WORKER(BatchListener.class, RunsOn.DEDICATED_THREAD),
    LOCK_LOSS(Runnable.class, RunsOn.DEDICATED_THREAD),
    ENTRY_LOSS(Runnable.class, RunsOn.SHARED_THREAD),
    MISSED_ELEMENTS(Runnable.class, RunsOn.DEDICATED_THREAD),
    SINGLETON_START(ClusterSingleton.class, RunsOn.DEDICATED_THREAD),
    SINGLETON_STOP(ClusterSingleton.class, RunsOn.DEDICATED_THREAD),
    COMPUTE(BiFunction.class, RunsOn.CALLER),
    COMPUTE_IF_ABSENT(Function.class, RunsOn.CALLER),
    OFFER_OPTIONS(Function.class, RunsOn.CALLER),
    FOR_EACH(BiConsumer.class, RunsOn.CALLER),
    REMOVE_IF(Predicate.class, RunsOn.CALLER),
    TO_ARRAY(IntFunction.class, RunsOn.CALLER),
    PROGRESS(Consumer.class, RunsOn.CALLER);

    enum RunsOn {
        CALLER,
        CALLBACK_THREAD,
        /** A callback thread, without a future that could receive a failure. */
        SHARED_THREAD,
        DEDICATED_THREAD
    }

    interface Trigger {
        void fire() throws Exception;
    }

    /** Firing the trigger runs the callback at least once. */
    record Installed(Trigger trigger, AutoCloseable registration) {
        Installed(Trigger trigger) {
            this(trigger, () -> {});
        }
    }

    private static final ConsumerSettings SHORT_TIMEOUTS =
            ConsumerSettings.DEFAULT.withLease(Duration.ofSeconds(2)).withHandlingMax(Duration.ofSeconds(2));

    final Class<?> type;
    final RunsOn runsOn;

    CallbackKind(Class<?> type, RunsOn runsOn) {
        this.type = type;
        this.runsOn = runsOn;
    }

    /** A codec runs in the same way behind a service, a factory is always one, and the node is the same object in OSGi. */
    boolean existsAsService() {
        return switch (this) {
            case FAILED_CREATION_COMPLETION, UNDECODABLE_POLL_COMPLETION, NODE_LISTENER, PROGRESS -> false;
            case LOCK_LOSS, MISSED_ELEMENTS, SINGLETON_START, SINGLETON_STOP -> false;
            default -> type != Codec.class && type != CodecFactory.class;
        };
    }

    /** Registers {@code code} as a callback of this kind, on a queue or map with the given name. */
    Installed install(SingleNodeFixture grid, boolean service, String name, Path directory, Runnable code) {
        DistributedQueue<String> queue = service ? grid.queueService(name) : grid.queue(name);
        DistributedMap<String, String> map = service ? grid.mapService(name, "string") : grid.map(name);
        var decodingMap = grid.node().map(name, Codecs.string(), new HookedCodec(() -> {}, code));
        Trigger put = () -> map.put("key", "value");
        Trigger offer = () -> queue.add("element");
        Function<String, String> function = value -> {
            code.run();
            return value;
        };
        AtomicInteger counter = new AtomicInteger();
        map.put("key", "value");
        queue.clear();
        return switch (this) {
            case COMPLETION -> completion(() -> map.putAsync("key", "value"), code);
            case POLL_COMPLETION -> completion(queue::pollAsync, code);
            case RECEIVE_COMPLETION ->
                completion(() -> queue.receiveAsync(1, Duration.ZERO, Duration.ofSeconds(1)), code);
            case FAILED_CREATION_COMPLETION ->
                completion(() -> grid.node().queue(name, Codecs.bytes()).offerAsync(new byte[1]), code);
            case UNDECODABLE_POLL_COMPLETION ->
                completion(
                        () -> {
                            queue.add("element");
                            Runnable failToDecode = () -> {
                                throw new IllegalArgumentException("undecodable");
                            };
                            return grid.node()
                                    .queue(name, new HookedCodec(() -> {}, failToDecode))
                                    .pollAsync();
                        },
                        code);
            case ASYNC_DECODER ->
                new Installed(() -> decodingMap.getAsync("key").join());
            case LISTENER_DECODER -> new Installed(put, decodingMap.addListener((key, value, index) -> {}));
            case WORKER_DECODER ->
                new Installed(
                        offer,
                        QueueConsumer.start(
                                grid.node().queue(name, new HookedCodec(() -> {}, code)),
                                SHORT_TIMEOUTS,
                                element -> {}));
            case BLOCKING_DECODER -> new Installed(() -> decodingMap.put("key", "value"));
            case LISTED_ELEMENT_DECODER -> {
                queue.add("element");
                yield new Installed(() -> grid.node()
                        .queue(name, new HookedCodec(() -> {}, code))
                        .admin()
                        .list(ElementState.READY, 0, 1)
                        .elements()
                        .get(0)
                        .element());
            }
            case ENCODER ->
                new Installed(() -> grid.node()
                        .queue(name, new HookedCodec(code, () -> {}))
                        .offerAsync("element")
                        .join());
            case CODEC_FACTORY -> {
                CodecFactory factory = classes -> {
                    code.run();
                    return new HookedCodec(name, () -> {}, () -> {});
                };
                grid.codecs().put(1, new CodecRegistry.Provider(name, 0, name, factory));
                yield new Installed(
                        () -> grid.<String>mapService(name + "-coded", name).put("key", "value"));
            }
            case MAP_LISTENER -> new Installed(put, map.addListener((key, value, index) -> code.run()));
            case MAP_EVENT_LISTENER ->
                new Installed(put, map.addListener((MapEventListener<String, String>) event -> code.run()));
            case NODE_LISTENER -> {
                NGridListener listener = node -> code.run();
                grid.node().addListener(listener);
                yield new Installed(
                        () -> grid.node().createQueue(QueueSettings.of(name + counter.incrementAndGet(), "string")),
                        () -> grid.node().removeListener(listener));
            }
            case WORKER -> new Installed(offer, QueueConsumer.start(queue, SHORT_TIMEOUTS, element -> code.run()));
            case DELIVERY_WORKER ->
                new Installed(offer, QueueConsumer.start(queue, SHORT_TIMEOUTS, (DeliveryListener<String>)
                        delivery -> code.run()));
            case BATCH_WORKER ->
                new Installed(
                        offer, QueueConsumer.start(queue, SHORT_TIMEOUTS, (BatchListener<String>) batch -> code.run()));
            case LOCK_LOSS -> lockLoss((ListenerHost) grid.node(), name, code);
            case ENTRY_LOSS -> entryLoss(map, code);
            case MISSED_ELEMENTS -> missedElements(grid.node().temporaryQueue(Codecs.string()), code);
            case SINGLETON_START -> singleton(grid, name, code, () -> {});
            case SINGLETON_STOP -> singleton(grid, name, () -> {}, code);
            case COMPUTE -> new Installed(() -> map.compute("key", (key, value) -> function.apply(key)));
            case COMPUTE_IF_ABSENT ->
                new Installed(() -> map.computeIfAbsent("key" + counter.incrementAndGet(), function));
            case OFFER_OPTIONS ->
                new Installed(() -> queue.offerAll(List.of("element"), function.andThen(element -> OfferOptions.NONE)));
            case FOR_EACH -> new Installed(() -> map.forEach((key, value) -> code.run()));
            case REMOVE_IF ->
                new Installed(() ->
                        map.values().removeIf(value -> function.apply(value).isEmpty()));
            case TO_ARRAY ->
                new Installed(() -> {
                    var _ = queue.toArray(size -> new String[function.apply("").length()]);
                });
            case PROGRESS ->
                new Installed(() -> {
                    Path parent = Files.createTempDirectory(directory, name);
                    ((NodeView) grid.node()).backup(parent.resolve("backup"), line -> code.run());
                    // A short backup reports no progress, but a restore always does.
                    NGridBackups.restore(
                            parent.resolve("backup"), grid.node().id(), parent.resolve("restored"), line -> code.run());
                });
        };
    }

    /**
     * Repeats until a stage is attached before completion, because a stage attached to a completed future runs on the
     * attaching thread.
     */
    private static Installed completion(Supplier<CompletableFuture<?>> call, Runnable code) {
        return new Installed(() -> {
            Thread caller = Thread.currentThread();
            AtomicBoolean ran = new AtomicBoolean();
            while (!ran.get()) {
                call.get()
                        .handle((result, error) -> {
                            if (Thread.currentThread() != caller) {
                                ran.set(true);
                                code.run();
                            }
                            return true;
                        })
                        .join();
            }
        });
    }

    /** Each firing purges an element. The callback may close the queue at any time. */
    private static Installed missedElements(TemporaryQueue<String> temporary, Runnable code) {
        temporary.onMissed(code);
        return new Installed(
                () -> {
                    try {
                        temporary.queue().add("element");
                        temporary.queue().clear();
                    } catch (ConfigurationException deleted) {
                        assertThat(temporary.isOpen()).isFalse();
                    }
                },
                temporary);
    }

    /** Each firing holds a new entry, and removes it as another writer would. */
    private static Installed entryLoss(DistributedMap<String, String> map, Runnable code) {
        List<HeldEntry<String>> entries = new CopyOnWriteArrayList<>();
        return new Installed(
                () -> {
                    String key = "held" + entries.size();
                    HeldEntry<String> entry = map.hold(key, "value", Duration.ofSeconds(5));
                    entries.add(entry);
                    entry.onLost(code);
                    map.remove(key);
                },
                () -> entries.forEach(HeldEntry::close));
    }

    /** Each firing loses a new lock, because a lost one is not released before it is closed. */
    private static Installed lockLoss(ListenerHost node, String name, Runnable code) {
        List<HeldLock> locks = new CopyOnWriteArrayList<>();
        AtomicBoolean closed = new AtomicBoolean();
        return new Installed(
                () -> {
                    HeldLock lock = node.withLocksOf(name)
                            .lock(name + locks.size(), DistributedLock.MAX_LEASE)
                            .acquire();
                    locks.add(lock);
                    lock.onLost(code);
                    if (closed.get()) {
                        lock.close();
                    }
                    node.closeLocks(name);
                },
                () -> {
                    closed.set(true);
                    locks.forEach(HeldLock::close);
                });
    }

    /**
     * Needs no trigger: it gives its lock up after each start, and is therefore stopped and started again. After a
     * failed {@code stop}, that takes until the lease expires.
     */
    private static Installed singleton(SingleNodeFixture grid, String name, Runnable onStart, Runnable onStop) {
        ClusterSingleton singleton = new ClusterSingleton() {
            @Override
            public void start(HeldLock lock) {
                onStart.run();
                lock.close();
            }

            @Override
            public void stop() {
                onStop.run();
            }
        };
        return new Installed(
                () -> {}, grid.node().singleton(name, Duration.ofSeconds(2), Duration.ofSeconds(5), singleton));
    }

    private record HookedCodec(String name, Runnable onEncode, Runnable onDecode) implements Codec<String> {
        HookedCodec(Runnable onEncode, Runnable onDecode) {
            this("string", onEncode, onDecode);
        }

        @Override
        public byte[] encode(String text) {
            onEncode.run();
            return Codecs.string().encode(text);
        }

        @Override
        public String decode(byte[] bytes) {
            onDecode.run();
            return Codecs.string().decode(bytes);
        }
    }
}
