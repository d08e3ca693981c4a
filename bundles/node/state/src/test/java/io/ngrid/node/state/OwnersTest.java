package io.ngrid.node.state;

import static io.ngrid.node.state.TestGrid.bytes;
import static io.ngrid.node.state.TestGrid.put;
import static io.ngrid.node.state.TestGrid.text;
import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.api.MapEvent;
import io.ngrid.api.MapSettings;
import io.ngrid.node.command.CatalogAction;
import io.ngrid.node.command.MapAction;
import io.ngrid.node.command.OwnerAction;
import io.ngrid.node.command.Result;
import io.ngrid.node.state.checkpoint.StateCodec;
import io.ngrid.node.state.map.MapChange;
import io.ngrid.node.state.map.Owners;
import io.ngrid.runtime.EntryLeases;
import io.ngrid.runtime.EntryLeases.Lease;
import io.ngrid.runtime.EntryLeases.Owner;
import io.ngrid.runtime.EntryLeases.Renewal;
import io.ngrid.spi.FeatureLevel;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The owners of held entries in the state machine [Q55]. */
class OwnersTest {
    private static final long SECOND = 1_000_000_000L;
    private static final long LEASE = 60 * SECOND;
    private static final Owner FIRST = new Owner(new UUID(1, 1), "shop [7]", LEASE);
    private static final Owner NEXT = new Owner(new UUID(1, 2), "shop [7]", LEASE);

    private final TestGrid grid = TestGrid.withSession();

    @BeforeEach
    void createMap() {
        grid.upgradeTo(FeatureLevel.LATEST);
        grid.run(new CatalogAction.CreateMap(MapSettings.of("m", "string", "string")));
    }

    @AfterEach
    void checkpointKeepsTheOwners() throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        StateCodec.write(grid.state, new DataOutputStream(bytes));
        GridState read = StateCodec.read(new DataInputStream(new ByteArrayInputStream(bytes.toByteArray())));
        assertThat(read.maps()).isEqualTo(grid.state.maps());
        assertThat(read.nextDeadline()).isEqualTo(grid.state.nextDeadline());
    }

    @Test
    void renewalWithoutKeysKeepsOnlyConfirmedEntries() {
        renew(FIRST, hold(FIRST, "confirmed"));
        hold(FIRST, "unconfirmed");

        assertThat(keysAfter(50)).containsExactly("confirmed", "unconfirmed");
        renew(FIRST);
        assertThat(keysAfter(59)).containsExactly("confirmed");
        assertThat(keysAfter(2)).isEmpty();
        assertThat(grid.state.map("m").owners()).isEqualTo(Owners.NONE);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void outageGivesEachOwnerAFullLease(boolean bridged) {
        renew(FIRST, hold(FIRST, "confirmed"));
        hold(NEXT, "unconfirmed");
        if (bridged) {
            grid.bridge(10 * LEASE);
        } else {
            grid.advance(10 * LEASE);
            grid.changeLeader(false);
        }

        assertThat(keysAfter(59)).containsExactly("confirmed", "unconfirmed");
        assertThat(keysAfter(2)).isEmpty();
    }

    @Test
    void plannedTransferGivesOnlyTheGracePeriod() {
        renew(FIRST, hold(FIRST, "k"));
        grid.advance(LEASE - SECOND);
        grid.changeLeader(true);

        assertThat(keysAfter(4)).containsExactly("k");
        assertThat(keysAfter(2)).isEmpty();
    }

    @Test
    void nextOwnerTakesOverWithoutAChange() {
        Lease entry = hold(FIRST, "k");
        renew(FIRST, entry);
        grid.advance(50 * SECOND);

        assertThat(renew(NEXT, entry)).isEqualTo(new Result.Touched(List.of()));

        assertThat(keysAfter(59)).containsExactly("k");
        assertThat(grid.state.changesAfter("m", entry.version())).isEmpty();
        assertThat(grid.state.map("m").owners().byId().firstKey()).isEqualTo(NEXT.id());
    }

    @Test
    void anotherWriterDetachesTheEntry() {
        Lease replaced = hold(FIRST, "replaced");
        renew(FIRST, replaced, hold(FIRST, "kept-expiry"), hold(FIRST, "own"));
        grid.run(put("m", "replaced", "theirs"));
        grid.run(new MapAction.PutWithExpiry((MapAction.Put) put("m", "kept-expiry", "theirs"), 0, true));
        grid.advance(50 * SECOND);

        assertThat(renew(FIRST, replaced)).isEqualTo(new Result.Touched(List.of(0)));

        assertThat(keysAfter(11)).containsExactly("own", "replaced");
        grid.run(new OwnerAction.Release("m", FIRST.id()));
        assertThat(keysAfter(1_000)).containsExactly("replaced");
    }

    @Test
    void touchAppliesUntilTheNextRenewal() {
        renew(FIRST, hold(FIRST, "renewed"), hold(FIRST, "shortened"), hold(FIRST, "extended"));
        touch("renewed", 5);
        renew(FIRST);
        touch("shortened", 5);
        touch("extended", 100);

        assertThat(keysAfter(6)).containsExactly("extended", "renewed");
        assertThat(keysAfter(60)).containsExactly("extended");
        assertThat(keysAfter(40)).isEmpty();
    }

    @Test
    void releaseRemovesAThousandEntriesPerStepEvenAfterAnElection() {
        IntStream.range(0, 2_500).forEach(i -> hold(FIRST, "key-" + i));
        GridState before = grid.state;

        grid.run(new OwnerAction.Release("m", FIRST.id()));

        assertThat(before.apply(grid.log.get(grid.log.size() - 1)).changes())
                .hasSize(1_000)
                .extracting(MapChange::kind)
                .containsOnly(MapEvent.Kind.REMOVED);
        grid.changeLeader(false);
        assertThat(grid.state.map("m").size()).isEqualTo(500);
        assertThat(keysAfter(0)).isEmpty();
    }

    @Test
    void invalidLeaseChangesNothing() {
        Owner endless = new Owner(FIRST.id(), "", Long.MAX_VALUE);

        assertThat(grid.run(new OwnerAction.Hold((MapAction.Put) put("m", "k", "v"), endless)))
                .isInstanceOf(Result.Failed.class);
        assertThat(renew(endless)).isInstanceOf(Result.Failed.class);
        assertThat(keysAfter(0)).isEmpty();
    }

    private Lease hold(Owner owner, String key) {
        Result version = grid.run(new OwnerAction.Hold((MapAction.Put) put("m", key, "v"), owner));
        return new Lease(bytes(key), ((Result.Count) version).value(), LEASE);
    }

    private Result renew(Owner owner, Lease... entries) {
        return grid.run(new OwnerAction.Renew("m", List.of(new Renewal(owner, LEASE, List.of(entries)))));
    }

    private void touch(String key, long seconds) {
        grid.run(new MapAction.Touch("m", List.of(new Lease(bytes(key), EntryLeases.ANY_VERSION, seconds * SECOND))));
    }

    private List<String> keysAfter(long seconds) {
        grid.advance(seconds * SECOND);
        grid.tick();
        List<String> keys = new ArrayList<>();
        grid.state
                .map("m")
                .entries()
                .forEach(entry -> keys.add(text(entry.getKey().bytes())));
        return keys;
    }
}
