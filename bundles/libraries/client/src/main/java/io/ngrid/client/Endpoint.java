package io.ngrid.client;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;

/** An address, and the turn among the IP addresses of its name. Thread-safe. */
final class Endpoint {
    /** Looks up a name, and blocks for that. */
    interface Resolver {
        InetAddress[] resolve(String host) throws UnknownHostException;
    }

    private final Address address;
    private final Resolver resolver;

    /** A random start spreads the clients over the nodes. */
    private final AtomicLong turn = new AtomicLong(ThreadLocalRandom.current().nextInt());

    Endpoint(Address address, Resolver resolver) {
        this.address = address;
        this.resolver = resolver;
    }

    Address address() {
        return address;
    }

    /** Blocks. The result is sorted, because a name server that rotates its answers could otherwise give every turn to one IP address. */
    List<InetAddress> resolve() throws UnknownHostException {
        return Stream.of(resolver.resolve(address.host()))
                .sorted((a, b) -> Arrays.compareUnsigned(a.getAddress(), b.getAddress()))
                .toList();
    }

    /** Returns the IP address whose turn it is, and passes the turn on. */
    InetAddress next(List<InetAddress> resolved) {
        return resolved.get(Math.floorMod(turn.getAndIncrement(), resolved.size()));
    }
}
