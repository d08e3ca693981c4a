package io.ngrid.contracts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ngrid.api.AtomicPart;
import io.ngrid.api.AtomicResult;
import io.ngrid.api.DistributedQueue;
import io.ngrid.api.NGridNode;
import io.ngrid.api.OperationId;
import io.ngrid.api.OutcomeUnknownException;
import io.ngrid.api.StaleDeliveryException;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;

/** Atomic steps and their parts. */
class AtomicStepTest extends Contract {
    @Case(
            node = "atomically(AtomicPart[])",
            queue = "offering(Object) offering(Object,Duration)",
            map = "putting(Object,Object) removing(Object) expecting(Object,long)")
    void allPartsApplyOrNone() {
        map.put("old", "a");
        AtomicPart[] parts = {
            queue.offering("now"),
            queue.offering("later", HOUR),
            map.putting("new", "b"),
            map.removing("old"),
            map.expecting("old", 0)
        };

        assertThat(node.atomically(parts)).isEqualTo(new AtomicResult(AtomicResult.Status.CHANGED, 4));
        assertThat(queue).isEmpty();
        assertThat(map).isEqualTo(Map.of("old", "a"));

        parts[4] = map.expecting("old", map.getVersioned("old").version());
        assertThat(node.atomically(parts)).isEqualTo(AtomicResult.DONE);
        assertThat(queue).containsExactly("now");
        assertThat(queue.admin().get(2).orElseThrow().element()).isEqualTo("later");
        assertThat(map).isEqualTo(Map.of("new", "b"));
    }

    @Case(node = "atomically(List)")
    void acknowledgementFreesCapacityAndAppliesOnce() throws InterruptedException {
        DistributedQueue<String> one = bounded(1);
        one.add("in");
        List<AtomicPart> step = List.of(
                one.offering("out"), one.receive(HOUR, HOUR).orElseThrow().acking());

        assertThat(node.atomically(step.subList(0, 1))).isEqualTo(new AtomicResult(AtomicResult.Status.FULL, 0));
        assertThat(node.atomically(step)).isEqualTo(AtomicResult.DONE);
        assertThat(one.poll()).isEqualTo("out");
        assertAllThrow(StaleDeliveryException.class, () -> node.atomically(step));
        assertThat(one).isEmpty();
    }

    @Case(node = "atomically(List) atomicallyAsync(List)")
    void numberOfPartsIsLimited() {
        List<AtomicPart> tooMany = Collections.nCopies(NGridNode.MAX_PARTS + 1, queue.offering("a"));

        assertAllThrow(
                IllegalArgumentException.class,
                () -> node.atomically(List.of()),
                () -> node.atomically(tooMany),
                () -> node.atomicallyAsync(tooMany));
        assertThat(queue).isEmpty();
    }

    @Case(node = "atomically(OperationId,List)")
    void stepWithAnIdAppliesOnceOnAnyNode() {
        OperationId id = new OperationId(name, 1);
        List<AtomicPart> step = List.of(queue.offering("a"));

        assertThat(peer.atomically(id, step)).isEqualTo(AtomicResult.DONE);
        assertThat(node.atomically(id, step)).isEqualTo(AtomicResult.DONE);
        assertThat(queue).containsExactly("a");
        assertThat(node.atomically(id, List.of(map.putting("k", "a")))).isEqualTo(AtomicResult.DONE);
        assertThat(map).isEmpty();

        queue.offer("b", id.next());
        assertAllThrow(IllegalArgumentException.class, () -> node.atomically(id.next(), step));
        assertAllThrow(OutcomeUnknownException.class, () -> node.atomically(id, step));
    }

    @Case(node = "atomicallyAsync(List)")
    void asynchronousStepsKeepTheirOrderAndReportFailures() throws InterruptedException {
        List<String> elements =
                IntStream.range(0, 200).mapToObj(String::valueOf).toList();

        List<CompletableFuture<AtomicResult>> steps = elements.stream()
                .map(element -> node.atomicallyAsync(List.of(queue.offering(element))))
                .toList();

        assertThat(steps).allMatch(step -> step.join().isDone());
        assertThat(queue).containsExactlyElementsOf(elements);
        List<AtomicPart> ack = List.of(queue.receive(HOUR, HOUR).orElseThrow().acking());
        assertThat(node.atomicallyAsync(ack).join()).isEqualTo(AtomicResult.DONE);
        assertThatThrownBy(node.atomicallyAsync(ack)::join).hasCauseInstanceOf(StaleDeliveryException.class);
    }
}
