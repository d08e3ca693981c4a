package io.ngrid.node.client.remote;

import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.api.MapSettings;
import io.ngrid.api.OverloadedException;
import io.ngrid.node.rpc.ClientLimits;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** A client stays within the limit at which its relay would close the connection. */
class FollowedTest {
    private static final int MAX = ClientLimits.MAX_FOLLOWED_OBJECTS;

    private final Set<ObjectName> atRelay = new HashSet<>();
    private final Followed followed = new Followed(this::send, Runnable::run, _ -> {});

    private void send(ClientFrame.Up frame) {
        if (frame instanceof ClientFrame.Follow follow) {
            atRelay.add(follow.object());
        } else {
            atRelay.remove(((ClientFrame.Unfollow) frame).object());
        }
    }

    private CompletableFuture<?> request(String map) {
        CompletableFuture<?> known = new CompletableFuture<>();
        followed.follow(ObjectName.of(true, map), 1, Long.MAX_VALUE, known);
        return known;
    }

    private void open(String map) {
        CompletableFuture<?> known = request(map);
        followed.onView(new ClientFrame.View(
                ObjectName.of(true, map), 1, new ObjectView.OfMap(1, MapSettings.of(map, "bytes", "bytes"), 4, false)));
        assertThat(known).isCompleted();
    }

    @Test
    void forgetsTheOldestViewAndMakesItsHandlesOpenItAgain() {
        IntStream.range(0, MAX).forEach(map -> open("m" + map));
        long before = followed.catalog().changedIndex();

        open("another");

        assertThat(atRelay).hasSize(MAX).doesNotContain(ObjectName.of(true, "m0"));
        assertThat(followed.catalog().map("m0")).isNull();
        assertThat(followed.catalog().changedIndex()).isGreaterThan(before);
        open("m0");
        assertThat(followed.catalog().map("m0")).isNotNull();
    }

    @Test
    void refusesOnlyTheOpeningBeyondTheLimit() {
        IntStream.range(0, MAX).forEach(map -> assertThat(request("m" + map)).isNotDone());

        assertThat(request("another").exceptionNow()).isInstanceOf(OverloadedException.class);
        assertThat(atRelay).hasSize(MAX);
    }

    @Test
    void followsALimitedNumberOfLocks() {
        int locks = ClientLimits.MAX_FOLLOWED_LOCKS + 5;
        for (int round = 0; round < 2; round++) {
            IntStream.range(0, locks).forEach(lock -> followed.followLock("l" + lock));
            assertThat(atRelay).hasSize(ClientLimits.MAX_FOLLOWED_LOCKS);

            IntStream.range(0, locks).forEach(lock -> followed.unfollowLock("l" + lock));
            assertThat(atRelay).isEmpty();
        }
    }
}
