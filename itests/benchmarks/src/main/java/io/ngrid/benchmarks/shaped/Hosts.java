package io.ngrid.benchmarks.shaped;

import io.ngrid.benchmarks.cluster.ChildJvm;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * Three network namespaces, and a fourth with their switch. Only processes keep them alive, so nothing remains even if
 * the benchmark is killed.
 */
final class Hosts implements AutoCloseable {
    static final int COUNT = 3;

    /** The host of the application. NGrid prefers the highest ID as its leader. */
    static final int LEADER = COUNT - 1;

    private static final int SWITCH = COUNT;

    private final List<ChildJvm> holders = new ArrayList<>();

    static String name(int host) {
        return "node-" + (host + 1);
    }

    static String address(int host) {
        return "192.0.2." + (host + 1);
    }

    /** Creates the network, and limits each port in both directions. */
    void connect(int megabits, Path directory) throws IOException, InterruptedException {
        for (int host = 0; host <= SWITCH; host++) {
            ProcessBuilder holder = new ProcessBuilder("unshare", "--net", "sh", "-c", "echo ready; exec cat");
            holders.add(new ChildJvm("unshare", holder, directory).awaitReady());
        }
        // The bucket holds 10 ms of traffic, so that a late timer on a busy machine wastes no bandwidth.
        String limit = " root tbf rate " + megabits + "mbit burst " + megabits * 1_250 + " latency 50ms";
        run(SWITCH, "ip link add name switch up type bridge");
        for (int host = 0; host < COUNT; host++) {
            String port = "port" + host;
            run(SWITCH, "ip link add name " + port + " type veth peer name eth0 netns " + pid(host));
            run(SWITCH, "ip link set " + port + " master switch up");
            run(SWITCH, "tc qdisc add dev " + port + limit);
            run(host, "ip address add " + address(host) + "/24 dev eth0");
            run(host, "ip link set lo up");
            run(host, "ip link set eth0 up");
            run(host, "tc qdisc add dev eth0" + limit);
        }
    }

    /** Prepares a command on a host. Clears the environment, which could name a proxy or override settings. */
    ProcessBuilder on(int host, List<String> command) {
        ProcessBuilder builder = new ProcessBuilder("nsenter", "--net", "--target", pid(host));
        builder.command().addAll(command);
        builder.environment().keySet().retainAll(Set.of("PATH", "LANG", "LC_ALL"));
        return builder;
    }

    private String pid(int host) {
        return String.valueOf(holders.get(host).handle().pid());
    }

    private void run(int host, String command) throws IOException, InterruptedException {
        Process process =
                on(host, List.of(command.split(" "))).redirectErrorStream(true).start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        if (process.waitFor() != 0) {
            throw new IOException("'" + command + "' has failed: " + output.strip());
        }
    }

    @Override
    public void close() {
        holders.forEach(ChildJvm::close);
    }
}
