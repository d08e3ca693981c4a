package io.ngrid.node.loop.relay;

import io.ngrid.node.rpc.ClientLimits;
import io.ngrid.node.rpc.RelayMessage;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Bounds the requests that a relay has forwarded and the leader has not finished, and shares that room fairly among the clients [K4]. Waiting
 * requests are served in the order in which they would finish if all clients had the same bandwidth. Event loop only.
 */
final class ForwardWindow {
    /** @param end the number of the client's operations up to the last one of the frame */
    private record Frame(long end, long cost) {}

    private record Turn(long finish, RelayedClient client) {}

    private static final class Account {
        final Deque<Frame> frames = new ArrayDeque<>();
        long operations;
        long cost;
        long heldBytes;

        @Nullable
        Turn turn;

        /** Operations finish out of order, so the oldest frames can seem finished while the leader still holds them. */
        long charge() {
            return Math.max(cost, heldBytes);
        }
    }

    private final ClientLimits limits;
    private final Map<RelayedClient, Account> accounts = new HashMap<>();
    private final TreeSet<Turn> turns =
            new TreeSet<>(Comparator.comparingLong(Turn::finish).thenComparingLong(turn -> turn.client.id));
    private long virtualTime;
    private long charge;

    ForwardWindow(ClientLimits limits) {
        this.limits = limits;
    }

    /** Counts requests, or returns false. The client must then try again when it is {@link #next}, and after its {@link #onProgress}. */
    boolean tryAdd(RelayedClient client, RequestScreen.Screened requests) {
        Account account = accounts.computeIfAbsent(client, _ -> new Account());
        if (account.charge() + requests.cost() > limits.reserveBytes()) {
            if (account.charge() >= limits.clientWindowBytes()) {
                leave(account);
                return false;
            }
            Turn turn = account.turn != null ? account.turn : new Turn(virtualTime + requests.cost(), client);
            if (charge >= limits.relayWindowBytes() || (!turns.isEmpty() && turns.first().finish < turn.finish)) {
                account.turn = turn;
                turns.add(turn);
                return false;
            }
            virtualTime = Math.max(virtualTime, turn.finish);
        }
        leave(account);
        charge -= account.charge();
        account.operations += requests.operations();
        account.cost += requests.cost();
        account.frames.add(new Frame(account.operations, requests.cost()));
        charge += account.charge();
        return true;
    }

    private void leave(Account account) {
        if (account.turn != null) {
            turns.remove(account.turn);
            account.turn = null;
        }
    }

    /** The client whose waiting requests fit now, if any. */
    @Nullable
    RelayedClient next() {
        return turns.isEmpty() || charge >= limits.relayWindowBytes() ? null : turns.first().client;
    }

    void onProgress(RelayedClient client, RelayMessage.Progress progress) {
        Account account = accounts.get(client);
        if (account != null) {
            charge -= account.charge();
            while (!account.frames.isEmpty() && account.frames.element().end <= progress.finished()) {
                account.cost -= account.frames.remove().cost;
            }
            account.heldBytes = progress.heldBytes();
            charge += account.charge();
        }
    }

    /** Called when the route of a client has ended. */
    void remove(RelayedClient client) {
        Account account = accounts.remove(client);
        if (account != null) {
            leave(account);
            charge -= account.charge();
        }
    }
}
