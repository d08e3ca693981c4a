package io.ngrid.storage.segment;

import io.ngrid.storage.file.Records;
import io.ngrid.storage.file.SegmentHeader;
import java.nio.ByteBuffer;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Removes the chains that may be the content of a damaged element. Such content needs the segment's random seed and its own
 * position to pass as records at all, so a chain counts as real unless its surroundings contradict it.
 */
final class LookAlikes {
    private static final int FOOTER_COUNT = 2 * Long.BYTES;
    private static final int FOOTER_INDEX = 5 * Long.BYTES;

    private final RecordChain first;
    private final List<RecordChain> chains;
    private final SegmentHeader segment;

    /**
     * @param first the chain at the start of the segment, which is real
     * @param chains the later ones, in order; none is empty
     */
    LookAlikes(RecordChain first, List<RecordChain> chains, SegmentHeader segment) {
        this.first = first;
        this.chains = chains;
        this.segment = segment;
    }

    /** @param closing the chain that ends the segment, if any */
    void remove(@Nullable RecordChain closing) {
        removeAbutting();
        chains.removeIf(chain -> conflict(first, chain));
        removeClaimed();
        Set<RecordChain> confirmed = new HashSet<>();
        ByteBuffer footer = null;
        if (closing != null && chains.contains(closing)) {
            confirmed.add(closing);
            footer = closing.footer;
        }
        if (footer != null) {
            confirmed.addAll(indexedBy(footer));
        }
        Predicate<RecordChain> isDoubtful = chain -> !confirmed.contains(chain);
        chains.removeIf(isDoubtful.and(chain -> confirmed.stream().anyMatch(other -> conflict(chain, other))));
        List<RecordChain> rivals = List.copyOf(chains);
        chains.removeIf(chain -> rivals.stream().anyMatch(other -> conflict(chain, other)));
        if (footer != null && minimumCount() > footer.getLong(FOOTER_COUNT)) {
            chains.removeIf(isDoubtful);
        }
    }

    /** A real chain ends at a damaged record, which needs room. */
    private void removeAbutting() {
        for (int i = chains.size() - 2; i >= 0; i--) {
            if (chains.get(i + 1).records.getFirst().header().at() - chains.get(i).end < Records.HEADER) {
                chains.remove(i);
            }
        }
    }

    /** The length of a damaged record is believed unless it ends within a chain. */
    private void removeClaimed() {
        for (int i = -1; i < chains.size(); i++) {
            RecordChain before = i < 0 ? first : chains.get(i);
            long claimed = before.claimedEnd;
            if (chains.stream().noneMatch(chain -> chain.start < claimed && claimed < chain.end)) {
                chains.removeIf(chain -> chain.start > before.end && chain.end <= claimed);
            }
        }
    }

    private List<RecordChain> indexedBy(ByteBuffer footer) {
        Set<Long> positions = new HashSet<>();
        for (int at = FOOTER_INDEX; at + 2 * Long.BYTES < footer.limit(); at += 2 * Long.BYTES) {
            positions.add(segment.base() + footer.getLong(at + Long.BYTES));
        }
        return chains.stream()
                .filter(chain -> chain.records.stream()
                        .anyMatch(record -> positions.contains(record.header().position())))
                .toList();
    }

    /** Whether two chains cannot both be real, because their sequences leave none for the damaged records between them. */
    private boolean conflict(RecordChain one, RecordChain other) {
        if (one.start >= other.start) {
            return one.start > other.start && conflict(other, one);
        }
        long before = other.records.getFirst().header().sequenceBefore();
        return one.footer != null || before - minimumBetween(one, other) < one.lastSequence;
    }

    /** The damage may have hit nothing but seals, which only a standalone queue writes. */
    private int minimumBetween(RecordChain earlier, RecordChain later) {
        long distance = later.records.getFirst().header().at() - earlier.end;
        return distance == 0 || (segment.owner() == 0 && distance % Records.HEADER == 0) ? 0 : 1;
    }

    private long minimumCount() {
        long count = first.count;
        RecordChain previous = first;
        for (RecordChain chain : chains) {
            count += minimumBetween(previous, chain) + chain.count;
            previous = chain;
        }
        return count;
    }
}
