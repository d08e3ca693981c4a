package io.ngrid.node.state;

import io.ngrid.node.command.Answer;
import io.ngrid.node.command.DeliveryAction;
import io.ngrid.node.command.FailureText;
import io.ngrid.node.command.Query;
import io.ngrid.node.state.queue.DeliveryRecord;
import io.ngrid.node.state.queue.ReadOnlyQueue;
import io.ngrid.node.state.queue.StoredReasons;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The reasons, last errors or stack trace that an answer lacks because they are in the body store [Q32]. The responder reads them before it sends the answer. */
public final class PendingReasons {
    private final Answer answer;
    private final long key;

    /** By the sequence of the element, in the order of the answer. */
    private final Map<Long, Long> numbers;

    private PendingReasons(Answer answer, long key, Map<Long, Long> numbers) {
        this.answer = answer;
        this.key = key;
        this.numbers = numbers;
    }

    /** Returns null if the answer that a state gave to a query is complete. */
    public static @Nullable PendingReasons of(GridState state, Query query, Answer answer) {
        List<Long> sequences = switch (answer) {
            case Answer.Value _ -> query instanceof Query.StackTrace trace ? List.of(trace.sequence()) : List.of();
            case Answer.Listing listing -> listing.sequences();
            case Answer.DeadLetters listed ->
                listed.letters().stream().map(Answer.DeadLetter::sequence).toList();
            case Answer.Count _,
                    Answer.Elements _,
                    Answer.Queue _,
                    Answer.Deliveries _,
                    Answer.Page _,
                    Answer.Failed _ -> List.of();
        };
        if (sequences.isEmpty()) {
            return null;
        }
        ReadOnlyQueue queue = Objects.requireNonNull(state.queue(((Query.OnQueue) query).queue()));
        ReadOnlyQueue letters = state.deadLettersOf(queue);
        Map<Long, Long> numbers = new LinkedHashMap<>();
        for (long sequence : sequences) {
            DeliveryRecord record = (letters.contains(sequence) ? letters : queue).record(sequence);
            if (record != null && record.reasonNumber() != 0) {
                numbers.put(sequence, record.reasonNumber());
            }
        }
        return numbers.isEmpty() ? null : new PendingReasons(answer, StoredReasons.key(letters), numbers);
    }

    /** The key of the reasons in the body store. */
    public long key() {
        return key;
    }

    public List<Long> numbers() {
        return List.copyOf(numbers.values());
    }

    /** The part of a body that {@link #completed} needs. The stack traces of a long listing would take far more heap than its reasons. */
    public byte[] neededPart(byte[] body) {
        return answer instanceof Answer.Value ? body : FailureText.reasonOnly(body);
    }

    /** The complete answer, given the body of each number. */
    public Answer completed(List<byte[]> bodies) {
        if (answer instanceof Answer.Value) {
            String trace = FailureText.ofBody(bodies.getFirst()).stackTrace();
            return trace.isEmpty() ? answer : new Answer.Value(trace.getBytes(StandardCharsets.UTF_8), 0);
        }
        Map<Long, String> reasons = new HashMap<>();
        for (long sequence : numbers.keySet()) {
            reasons.put(sequence, FailureText.ofBody(bodies.get(reasons.size())).reason());
        }
        if (answer instanceof Answer.Listing listing) {
            return new Answer.Listing(
                    listing.queue(),
                    listing.items().stream()
                            .map(item -> completed(item, reasons.get(item.sequence())))
                            .toList(),
                    listing.next());
        }
        return new Answer.DeadLetters(((Answer.DeadLetters) answer)
                .letters().stream()
                        .map(letter -> new Answer.DeadLetter(
                                letter.sequence(),
                                letter.attempts(),
                                joined(letter.reason(), reasons.getOrDefault(letter.sequence(), "")),
                                letter.node(),
                                letter.ageNanos()))
                        .toList());
    }

    private static Answer.Item completed(Answer.Item item, @Nullable String stored) {
        if (stored == null) {
            return item;
        }
        String reason = item.reason();
        return new Answer.Item(
                item.sequence(),
                item.state(),
                item.attempts(),
                item.ageNanos(),
                item.remainingNanos(),
                item.node(),
                reason == null ? null : joined(reason, stored),
                reason == null ? joined(item.lastError(), stored) : "",
                item.blockedBy());
    }

    /** A reason or last error, from its parts on the heap and in the body store. */
    static String joined(String prefix, String stored) {
        return prefix.isEmpty() ? stored : DeliveryAction.truncateReason(prefix + stored);
    }
}
