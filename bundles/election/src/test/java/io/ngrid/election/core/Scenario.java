package io.ngrid.election.core;

import static io.ngrid.election.core.TestCluster.MS;
import static io.ngrid.election.core.TestCluster.number;

import io.ngrid.spi.election.ElectionEffect;
import io.ngrid.spi.election.Role;
import io.ngrid.spi.message.ElectionRequest;
import io.ngrid.spi.message.ElectionResponse;
import io.ngrid.spi.message.Heartbeat;
import io.ngrid.spi.message.LeadershipTransfer;
import io.ngrid.spi.message.Message;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Runs the steps of a golden trace on a {@link TestCluster} with 1 ms links and 2 ms fsyncs. Prints each decision as
 * time in milliseconds, node and decision. A heartbeat is printed only if something other than the log position has
 * changed. Steps that begin with {@code quietly} print nothing.
 */
final class Scenario implements Function<String, List<String>> {
    private final List<String> lines = new ArrayList<>();
    private final Map<Integer, String> lastHeartbeat = new HashMap<>();
    private TestCluster cluster;

    @Override
    public List<String> apply(String step) {
        lines.clear();
        boolean quietly = step.startsWith("quietly ");
        execute((quietly ? step.substring("quietly ".length()) : step).split(" +", -1));
        return quietly ? List.of() : List.copyOf(lines);
    }

    private void execute(String[] words) {
        switch (words[0]) {
            case "cluster" -> cluster = cluster(words);
            case "log" -> log(words[1], words[2]);
            case "start" -> cluster.start(numbers(words));
            case "crash" -> cluster.crash(numbers(words));
            case "vanish" -> cluster.vanish(numbers(words)[0]);
            case "close" -> cluster.close(numbers(words)[0]);
            case "transfer" -> cluster.transfer(numbers(words)[0], numbers(words)[1]);
            case "cut" -> cluster.cutOneWay(numbers(words)[0]).to(rest(words));
            case "grow" -> cluster.node(numbers(words)[0]).grow(numbers(words)[1]);
            case "load" -> load(numbers(words)[0]);
            case "handback" -> cluster.handbackDelay = Long.parseLong(words[1].replace("ms", "")) * MS;
            case "heal" -> cluster.heal();
            case "run" -> cluster.run(Long.parseLong(words[1].replace("ms", "")) * MS);
            case "states" -> cluster.nodes.values().forEach(node -> lines.add("        " + state(node)));
            default -> throw new IllegalArgumentException("no step: " + String.join(" ", words));
        }
    }

    /** From now on the node appends an entry every 10 ms while it is the leader. */
    private void load(int node) {
        cluster.schedule(10 * MS, () -> {
            TestNode loaded = cluster.node(node);
            if (loaded.isUp() && loaded.view().role() == Role.LEADER) {
                loaded.grow(1);
            }
            load(node);
        });
    }

    /** {@code cluster 3} or {@code cluster 5 W 4}. */
    private TestCluster cluster(String[] words) {
        int replicationQuorum = words.length > 3 ? Integer.parseInt(words[3]) : 0;
        TestCluster created = new TestCluster(Integer.parseInt(words[1]), replicationQuorum, 1);
        created.minDelay = MS;
        created.maxDelay = MS;
        created.forceNanos = 2 * MS;
        created.observer = this::print;
        return created;
    }

    private void log(String node, String position) {
        String[] parts = position.split(":", -1);
        TestNode target = cluster.node(Integer.parseInt(node));
        long more = Long.parseLong(parts[1]) - target.log.index();
        if (target.isUp() && more > 0) {
            target.grow(more);
        } else {
            cluster.log(target.number, Long.parseLong(parts[0]), Long.parseLong(parts[1]));
        }
    }

    private static int[] numbers(String[] words) {
        return Arrays.stream(words)
                .skip(1)
                .filter(word -> word.matches("\\d+"))
                .mapToInt(Integer::parseInt)
                .toArray();
    }

    private static int[] rest(String[] words) {
        return Arrays.stream(numbers(words)).skip(1).toArray();
    }

    private void print(TestNode node, ElectionEffect effect) {
        String text = describe(node, effect);
        if (!text.isEmpty()) {
            lines.add(String.format(Locale.ROOT, "%7.1f node-%d %s", cluster.millis(), node.number, text));
        }
    }

    private String describe(TestNode node, ElectionEffect effect) {
        if (effect instanceof ElectionEffect.PersistVote persist) {
            return "promises epoch " + persist.vote().epoch()
                    + (persist.vote().votedFor() == null
                            ? ""
                            : ", votes for " + persist.vote().votedFor());
        }
        if (effect instanceof ElectionEffect.Follow follow) {
            return "follows " + (follow.leader() == null ? "nobody" : follow.leader()) + " in epoch " + follow.epoch();
        }
        if (effect instanceof ElectionEffect.Lead lead) {
            return "leads epoch " + lead.epoch();
        }
        if (effect instanceof ElectionEffect.WritesAllowed writes) {
            return (writes.enough() ? "allows" : "refuses") + " writes, hears " + writes.reachable();
        }
        if (effect instanceof ElectionEffect.Fetch fetch) {
            return "-> node-" + number(fetch.from()) + ": fetch " + fetch.number() + ", log " + node.log;
        }
        if (effect instanceof ElectionEffect.AppendFetched append) {
            return "takes over fetch " + append.entries().number() + ", log "
                    + append.entries().last();
        }
        if (effect instanceof ElectionEffect.StopAdmitting stop) {
            return "stops admitting for " + stop.to();
        }
        if (effect instanceof ElectionEffect.ResumeAdmitting) {
            return "admits again";
        }
        if (effect instanceof ElectionEffect.TransferFailed failed) {
            return "does not hand over: " + failed.reason();
        }
        if (effect instanceof ElectionEffect.Send send && send.message() instanceof Heartbeat beat) {
            String summary = summary(beat);
            boolean isNew = !summary.equals(lastHeartbeat.put(node.number, summary));
            return isNew ? "shows log " + beat.last() + ", " + summary : "";
        }
        if (effect instanceof ElectionEffect.Send send) {
            return "-> node-" + number(send.to()) + ": " + describe(send.message());
        }
        return ""; // an echo
    }

    private static String state(TestNode node) {
        if (!node.isUp()) {
            return "node-" + node.number + " down";
        }
        return "node-" + node.number + " " + node.view().role() + " epoch "
                + node.view().epoch() + ", leader " + node.view().leader() + ", log " + node.log;
    }

    private static String summary(Heartbeat beat) {
        return "epoch " + beat.epoch()
                + (beat.leader() == null ? "" : ", leader " + beat.leader())
                + (beat.lostLeader() ? ", lost its leader" : "")
                + (beat.forfeits() ? ", forfeits" : "")
                + (beat.healthy() ? "" : ", not fit")
                + (beat.full() ? ", full" : "")
                + ", hears "
                + beat.reachable().stream().map(node -> "" + number(node)).collect(Collectors.joining(" ", "[", "]"));
    }

    private static String describe(Message message) {
        if (message instanceof ElectionRequest request) {
            return (request.preVote() ? "pre-vote" : "vote") + "? epoch " + request.epoch() + ", log " + request.last()
                    + (request.transfer() ? ", handed over" : "");
        }
        if (message instanceof ElectionResponse response) {
            return (response.preVote() ? "pre-vote " : "vote ")
                    + (response.granted() ? "granted" : "refused")
                    + ", own epoch " + response.epoch();
        }
        if (message instanceof LeadershipTransfer transfer) {
            return (transfer.declined() ? "declines" : "lead in my place:") + " transfer " + transfer.attempt()
                    + " of epoch " + transfer.epoch();
        }
        return message.toString();
    }
}
