package io.ngrid.benchmarks.peers;

import io.ngrid.benchmarks.peers.driver.EtcdMain;
import io.ngrid.testkit.Ports;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.Stream;

/** Three etcd servers with default settings, and a client. */
public final class EtcdProcesses extends PeerProcesses {
    private final String binary;
    private final Lineup lineup;

    EtcdProcesses(Path directory, String binary, Lineup lineup) {
        super(directory);
        this.binary = binary;
        this.lineup = lineup;
    }

    /** Throws an {@link IllegalArgumentException} if the program is missing. */
    public static void requireInstalled(String binary) {
        Stream<Path> candidates = binary.contains(File.separator)
                ? Stream.of(Path.of(binary))
                : Stream.of(System.getenv().getOrDefault("PATH", "").split(File.pathSeparator))
                        .map(directory -> Path.of(directory, binary));
        if (candidates.noneMatch(file -> Files.isRegularFile(file) && Files.isExecutable(file))) {
            throw new IllegalArgumentException(
                    "cannot find the program " + binary + "; use --etcd FILE or --skip etcd");
        }
    }

    @Override
    void launch() throws IOException {
        int[] ports = Ports.free(2 * COUNT);
        IntFunction<String> client = number -> "http://" + LOOPBACK + ports[number];
        IntFunction<String> peer = number -> "http://" + LOOPBACK + ports[COUNT + number];
        for (int number = 0; number < COUNT; number++) {
            String name = "etcd-" + number;
            startServer(name, command(binary, number, directory().resolve(name).resolve("data"), client, peer));
        }
        startApplication("client", EtcdMain.class, join(client), lineup.isRemote() ? EtcdMain.ALL : "leader");
    }

    /** The command for one server. The functions give each server's URLs for clients and for peers. */
    public static List<String> command(
            String binary, int number, Path data, IntFunction<String> client, IntFunction<String> peer) {
        return List.of(
                binary,
                "--name=etcd-" + number,
                "--data-dir=" + data,
                "--logger=zap",
                "--log-level=error",
                "--listen-client-urls=" + client.apply(number),
                "--advertise-client-urls=" + client.apply(number),
                "--listen-peer-urls=" + peer.apply(number),
                "--initial-advertise-peer-urls=" + peer.apply(number),
                "--initial-cluster=" + join(other -> "etcd-" + other + "=" + peer.apply(other)));
    }
}
