package io.ngrid.node.management;

import io.ngrid.api.NodeId;
import io.ngrid.api.NotExecutedException;
import io.ngrid.node.loop.NodeEngine;
import io.ngrid.node.metrics.Consumers;
import io.ngrid.spi.view.Holder;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongFunction;

/** Sends queries to peers, and matches their replies. Thread-safe. */
final class PeerCalls {
    /** The size of the largest page of elements. */
    private static final int MAX_SEQUENCES = 1_000;

    private static final long HOLDERS_MILLIS = 1_000;
    private static final long ANSWER_MILLIS = 3_000;

    private final NodeEngine engine;
    private final Consumers consumers;
    private final Map<Long, CompletableFuture<Notice>> pending = new ConcurrentHashMap<>();

    /** Starts at random, so that a late reply to a previous process matches no query. */
    private final AtomicLong ids = new AtomicLong(ThreadLocalRandom.current().nextLong());

    PeerCalls(NodeEngine engine, Consumers consumers) {
        this.engine = engine;
        this.consumers = consumers;
    }

    /** Returns no holders if the peer does not answer in time. */
    Map<Long, Holder> holders(NodeId peer, String queue, List<Long> sequences) {
        List<Long> asked = sequences.stream().limit(MAX_SEQUENCES).toList();
        try {
            Notice reply = call(peer, id -> new Notice.HolderQuery(id, queue, asked), HOLDERS_MILLIS)
                    .get();
            return ((Notice.Holders) reply).holders();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return Map.of();
        } catch (ExecutionException e) {
            return Map.of();
        }
    }

    CompletableFuture<String> ask(NodeId peer, String question) {
        return call(peer, id -> new Notice.Question(id, question), ANSWER_MILLIS)
                .thenApply(reply -> ((Notice.Answer) reply).text());
    }

    private CompletableFuture<Notice> call(NodeId peer, LongFunction<Notice> query, long timeoutMillis) {
        long id = ids.incrementAndGet();
        byte[] body = NoticeCodec.encode(query.apply(id));
        CompletableFuture<Notice> reply = new CompletableFuture<>();
        pending.put(id, reply);
        return engine.operations()
                .send(peer, body)
                .thenCompose(sent -> sent
                        ? reply
                        : CompletableFuture.<Notice>failedFuture(new NotExecutedException("it is unreachable")))
                .orTimeout(timeoutMillis, TimeUnit.MILLISECONDS)
                .whenComplete((ignored, failure) -> pending.remove(id));
    }

    void received(NodeId from, Notice.HolderQuery query) {
        Map<Long, Holder> holders = consumers.holders(query.queue(), query.sequences(), System.nanoTime());
        var _ = engine.operations().send(from, NoticeCodec.encode(new Notice.Holders(query.id(), holders)));
    }

    void replied(long id, Notice reply) {
        CompletableFuture<Notice> future = pending.get(id);
        if (future != null) {
            future.complete(reply);
        }
    }
}
