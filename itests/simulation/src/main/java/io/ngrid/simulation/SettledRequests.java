package io.ngrid.simulation;

import io.ngrid.node.rpc.ClientCodec;
import io.ngrid.node.rpc.Request;
import io.ngrid.spi.message.ClientRequest;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Replays requests that are already settled, that is, below the floor of a later request of the same session or closed
 * by it. No leader may execute such a request [S1].
 */
final class SettledRequests {
    private static final int HISTORY_SIZE = 32;
    private static final int ONE_IN = 8;

    private record Seen(long sequence, ClientRequest message) {}

    private final SplittableRandom random;
    private final Map<UUID, List<Seen>> sessions = new HashMap<>();

    SettledRequests(SplittableRandom random) {
        this.random = random;
    }

    /** Returns a settled request to replay after this one, or null. */
    @Nullable
    ClientRequest replayAfter(ClientRequest message) {
        if (!(ClientCodec.decodeRequests(message.body()).get(0) instanceof Request.Write write)) {
            return null;
        }
        List<Seen> seen = sessions.computeIfAbsent(write.session(), session -> new ArrayList<>());
        List<Seen> settled = seen.stream()
                .filter(earlier ->
                        earlier.sequence < write.floor() || write.closed().contains(earlier.sequence))
                .toList();
        if (seen.size() == HISTORY_SIZE) {
            seen.remove(0);
        }
        seen.add(new Seen(write.sequence(), message));
        boolean replay = !settled.isEmpty() && random.nextInt(ONE_IN) == 0;
        return replay ? settled.get(random.nextInt(settled.size())).message : null;
    }
}
