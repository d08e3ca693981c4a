package io.ngrid.benchmarks.cluster;

import static org.awaitility.Awaitility.await;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInput;
import java.io.DataInputStream;
import java.io.DataOutput;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.jgroups.JChannel;
import org.jgroups.PhysicalAddress;
import org.jgroups.protocols.FD_ALL3;
import org.jgroups.protocols.FD_SOCK2;
import org.jgroups.protocols.FRAG2;
import org.jgroups.protocols.MERGE3;
import org.jgroups.protocols.MFC;
import org.jgroups.protocols.TCP;
import org.jgroups.protocols.TCPPING;
import org.jgroups.protocols.UFC;
import org.jgroups.protocols.UNICAST3;
import org.jgroups.protocols.VERIFY_SUSPECT2;
import org.jgroups.protocols.pbcast.GMS;
import org.jgroups.protocols.pbcast.NAKACK2;
import org.jgroups.protocols.pbcast.STABLE;
import org.jgroups.protocols.raft.ELECTION;
import org.jgroups.protocols.raft.FileBasedLog;
import org.jgroups.protocols.raft.NO_DUPES;
import org.jgroups.protocols.raft.RAFT;
import org.jgroups.protocols.raft.REDIRECT;
import org.jgroups.raft.RaftHandle;
import org.jgroups.raft.StateMachine;
import org.jgroups.stack.DiagnosticsHandler;
import org.jgroups.stack.IpAddress;
import org.jgroups.stack.Protocol;
import org.jspecify.annotations.Nullable;

/** JGroups-RAFT with fsync enabled. It has no queue or map, so its state machine holds a deque and a hash map. */
final class JGroupsCluster implements Cluster {
    private static final Duration TIMEOUT = Duration.ofSeconds(30);
    private static final int OFFER = 1;
    private static final int OFFER_ALL = 2;
    private static final int POLL = 3;
    private static final int PUT = 4;
    private static final int CLEAR = 5;

    /** A transport that listens only on loopback, with the diagnostics port disabled. */
    private static final class Loopback extends TCP {
        Loopback(int port) throws Exception {
            diag_handler = new DiagnosticsHandler().setEnabled(false);
            setBindAddress(InetAddress.getByName("127.0.0.1"));
            setBindPort(port);
            setPortRange(0);
            setBundlerType("transfer-queue");
            tcpNodelay(true); // otherwise some responses wait 40 ms for a delayed ACK
        }
    }

    private static final class State implements StateMachine {
        private final Deque<byte[]> queue = new ArrayDeque<>();
        private final Map<String, byte[]> map = new HashMap<>();

        @Override
        public byte[] apply(byte[] data, int offset, int length, boolean serialized) throws Exception {
            DataInputStream in = new DataInputStream(new ByteArrayInputStream(data, offset, length));
            byte[] none = {};
            switch (in.readByte()) {
                case OFFER -> queue.add(in.readAllBytes());
                case OFFER_ALL -> {
                    while (in.available() > 0) {
                        queue.add(in.readNBytes(in.readInt()));
                    }
                }
                case POLL -> {
                    byte[] first = queue.poll();
                    return first == null ? none : first;
                }
                case PUT -> {
                    byte[] before = map.put(in.readUTF(), in.readAllBytes());
                    return before == null ? none : before;
                }
                default -> queue.clear();
            }
            return none;
        }

        @Override
        public void readContentFrom(DataInput in) {}

        @Override
        public void writeContentTo(DataOutput out) {}
    }

    /** Writes the arguments that follow a command's opcode. */
    @FunctionalInterface
    private interface Content {
        void write(DataOutputStream out) throws IOException;
    }

    private final List<JChannel> channels = new ArrayList<>();
    private final Client leader;
    private final List<Client> followers;

    JGroupsCluster(Path directory, int[] ports) throws Exception {
        List<RaftHandle> handles = new ArrayList<>();
        for (int i = 0; i < ports.length; i++) {
            JChannel channel = channel(directory, ports, i);
            RaftHandle handle = new RaftHandle(channel, new State());
            handle.raftId(name(i));
            handles.add(handle);
            channels.add(channel);
            channel.connect("bench");
        }
        await("a leader").atMost(TIMEOUT).until(() -> handles.stream().anyMatch(RaftHandle::isLeader));
        leader = new NodeClient(
                handles.stream().filter(RaftHandle::isLeader).findFirst().orElseThrow());
        followers = handles.stream()
                .filter(handle -> !handle.isLeader())
                .<Client>map(NodeClient::new)
                .toList();
        leader.clear();
    }

    private static String name(int number) {
        return "node-" + number;
    }

    private static JChannel channel(Path directory, int[] ports, int number) throws Exception {
        TCPPING ping = new TCPPING();
        List<PhysicalAddress> all =
                Arrays.stream(ports).mapToObj(JGroupsCluster::address).toList();
        ping.setInitialHosts2(all);
        ping.setPortRange(0);
        RAFT raft = new RAFT()
                .members(IntStream.range(0, ports.length)
                        .mapToObj(JGroupsCluster::name)
                        .toList())
                .raftId(name(number));
        raft.logClass(FileBasedLog.class.getName());
        raft.logDir(directory.toString());
        raft.logUseFsync(true);
        Protocol[] protocols = {
            new Loopback(ports[number]),
            ping,
            new MERGE3(),
            new FD_SOCK2().setOffset(10), // the default of 100 leads into the ports of another process
            new FD_ALL3(),
            new VERIFY_SUSPECT2(),
            new NAKACK2(),
            new UNICAST3(),
            new STABLE(),
            new NO_DUPES(),
            new GMS(),
            new UFC(),
            new MFC(),
            new FRAG2(),
            new ELECTION(),
            raft,
            new REDIRECT()
        };
        return new JChannel(protocols).name(name(number));
    }

    private static PhysicalAddress address(int port) {
        try {
            return new IpAddress("127.0.0.1", port);
        } catch (IOException e) {
            throw new IllegalStateException(e);
        }
    }

    @Override
    public Client follower() {
        return followers.get(0);
    }

    @Override
    public Client secondFollower() {
        return followers.get(followers.size() - 1);
    }

    @Override
    public Client leader() {
        return leader;
    }

    @Override
    public void close() {
        channels.forEach(JChannel::close);
    }

    private record NodeClient(RaftHandle node) implements Client {
        private CompletableFuture<byte[]> send(int code, Content content) throws Exception {
            ByteArrayOutputStream bytes = new ByteArrayOutputStream();
            DataOutputStream out = new DataOutputStream(bytes);
            out.writeByte(code);
            content.write(out);
            return node.setAsync(bytes.toByteArray(), 0, bytes.size());
        }

        @Override
        public CompletableFuture<?> offer(byte[] element) throws Exception {
            return send(OFFER, out -> out.write(element));
        }

        @Override
        public void offerAll(List<byte[]> elements) throws Exception {
            send(OFFER_ALL, out -> {
                        for (byte[] element : elements) {
                            out.writeInt(element.length);
                            out.write(element);
                        }
                    })
                    .get();
        }

        @Override
        public @Nullable Object poll() throws Exception {
            byte[] first = send(POLL, out -> {}).get();
            return first.length == 0 ? null : first;
        }

        @Override
        public @Nullable Object put(String key, byte[] value) throws Exception {
            return send(PUT, out -> {
                        out.writeUTF(key);
                        out.write(value);
                    })
                    .get();
        }

        @Override
        public @Nullable Object get(String key) {
            throw new UnsupportedOperationException("JGroups-RAFT has no linearizable reads of a custom state machine");
        }

        @Override
        public void clear() throws Exception {
            send(CLEAR, out -> {}).get();
        }
    }
}
