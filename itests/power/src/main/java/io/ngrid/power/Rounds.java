package io.ngrid.power;

import io.ngrid.power.node.Phase;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;

/** The rounds of a run. A round powers the cluster on, audits it, drives it into a phase, and cuts the power. */
final class Rounds {
    private static final int PRODUCERS_PER_NODE = 2;

    /** Large elements fill segments after a few calls. */
    private static final int LARGE_ELEMENT_CHARS = 32 << 10;

    /**
     * Small elements share pages and make checkpoints rare. A checkpoint's fsyncs could hide a missing fsync of the
     * log.
     */
    private static final int SMALL_ELEMENT_CHARS = 256;

    /** About eight log segments of large elements: enough to reuse segments from before the last start. */
    private static final int MAX_OFFERS_BEFORE_AIMING = 130;

    private final Options options;
    private final Cluster cluster;
    private final Events events;
    private final Ledger ledger;
    private final Tally tally;
    private final Audit audit;

    /**
     * Upper bound for the randomly chosen step to cut at. For snapshots and recovery it is the length of the last
     * complete run of that phase.
     */
    private final Map<Phase, Integer> stepBounds =
            new EnumMap<>(Map.of(Phase.REUSE, 24, Phase.CHECKPOINT, 24, Phase.SNAPSHOT, 40, Phase.RECOVERY, 20));

    Rounds(Options options, Cluster cluster, Events events, Ledger ledger, Tally tally) {
        this.options = options;
        this.cluster = cluster;
        this.events = events;
        this.ledger = ledger;
        this.tally = tally;
        this.audit = new Audit(cluster, ledger);
    }

    void run() throws IOException, InterruptedException {
        SplittableRandom seeds = new SplittableRandom(options.seed());
        List<Phase> plan = plan(new Random(seeds.nextLong()));
        for (int cut = 1; cut <= options.cuts(); cut++) {
            round(cut, plan.get(cut - 1), new Random(seeds.nextLong()));
        }
        cluster.powerOn("final audit");
        audit.startAndCheck(cluster.nodes());
        tally.checkCoverage();
    }

    /**
     * Schedules every phase equally often, in random order. The first round forms the cluster, so it has nothing to
     * recover or send.
     */
    private List<Phase> plan(Random random) {
        List<Phase> phases = new ArrayList<>(List.of(Phase.values()));
        if (options.nodes() == 1) {
            phases.remove(Phase.SNAPSHOT);
        }
        List<Phase> plan = new ArrayList<>();
        while (plan.size() < options.cuts()) {
            Collections.shuffle(phases, random);
            plan.addAll(phases);
        }
        Collections.swap(plan, 0, plan.indexOf(Phase.LOAD));
        return plan;
    }

    private void round(int cut, Phase phase, Random random) throws IOException, InterruptedException {
        Writeback writeback = oneOf(List.of(Writeback.values()), random);
        List<String> nodes = new ArrayList<>(cluster.nodes());
        Collections.shuffle(nodes, random);
        cluster.powerOn("round " + cut + ", aimed at " + phase);
        String hit = switch (phase) {
            case RECOVERY -> aimAtRecovery(nodes, random);
            case SNAPSHOT -> aimAtSnapshot(cut, nodes, random);
            case REUSE, CHECKPOINT, LOAD -> aimUnderLoad(cut, phase, nodes, random);
        };
        cluster.cutPower(writeback, random);
        tally.count(phase, hit != null);
        String progress = "cut " + cut + "/" + options.cuts() + " " + phase + " writeback=" + writeback + ": "
                + (hit == null ? "missed, the phase had ended" : hit);
        events.note(progress);
        System.out.println(progress);
    }

    private @Nullable String aimUnderLoad(int cut, Phase phase, List<String> nodes, Random random)
            throws IOException, InterruptedException {
        startAndAudit(nodes);
        int offers = random.nextInt(1, MAX_OFFERS_BEFORE_AIMING);
        long goal = ledger.offers() + offers;
        startLoad(cut, nodes, phase == Phase.LOAD ? SMALL_ELEMENT_CHARS : LARGE_ELEMENT_CHARS);
        events.await(offers + " offers", () -> ledger.offers() >= goal);
        if (phase == Phase.LOAD) {
            return "after " + offers + " offers";
        }
        String target = oneOf(nodes, random);
        arm(target, phase, random);
        events.await(target + " to reach the phase " + phase, () -> heldStep(target) != null);
        return heldStep(target);
    }

    /** One node starts only after the others have compacted the entries that it lacks. */
    private @Nullable String aimAtSnapshot(int cut, List<String> nodes, Random random)
            throws IOException, InterruptedException {
        String late = nodes.get(0);
        List<String> others = nodes.subList(1, nodes.size());
        long index = startAndAudit(others);
        startLoad(cut, others, LARGE_ELEMENT_CHARS);
        cluster.ask(others, "compacted " + (index + 1));
        arm(late, Phase.SNAPSHOT, random);
        cluster.ask(late, "start");
        cluster.send(late, "applied " + (index + 1));
        return awaitStepOrEnd(late, Phase.SNAPSHOT, "applied");
    }

    private @Nullable String aimAtRecovery(List<String> nodes, Random random) throws IOException, InterruptedException {
        for (String node : nodes) {
            arm(node, Phase.RECOVERY, random);
            cluster.send(node, "start");
        }
        List<String> hits = new ArrayList<>();
        for (String node : nodes) {
            String hit = awaitStepOrEnd(node, Phase.RECOVERY, "start");
            if (hit != null) {
                hits.add(hit);
            }
        }
        return hits.isEmpty() ? null : String.join("; ", hits);
    }

    /** For a phase that occurs only once. The reply {@code end} shows that it ended before the chosen step. */
    private @Nullable String awaitStepOrEnd(String node, Phase phase, String end)
            throws IOException, InterruptedException {
        events.await(
                node + " to go through the phase " + phase,
                () -> heldStep(node) != null || events.answer(node, end) != null);
        if (heldStep(node) == null) {
            measure(node, phase);
        }
        return heldStep(node);
    }

    private long startAndAudit(List<String> nodes) throws IOException, InterruptedException {
        long index = audit.startAndCheck(nodes);
        for (String node : nodes) {
            measure(node, Phase.RECOVERY);
            measure(node, Phase.SNAPSHOT);
        }
        return index;
    }

    private void measure(String node, Phase phase) throws IOException, InterruptedException {
        int steps = Integer.parseInt(cluster.ask(node, "steps " + phase.name()).get(0));
        if (steps > 0) {
            stepBounds.put(phase, steps);
        }
    }

    private void arm(String node, Phase phase, Random random) throws IOException {
        int skip = (int) (random.nextDouble() * stepBounds.getOrDefault(phase, 0));
        cluster.send(node, "arm " + phase.name() + " " + skip);
    }

    private @Nullable String heldStep(String node) {
        List<String> step = events.answer(node, "held");
        return step == null ? null : node + " before " + String.join(" ", step);
    }

    private void startLoad(int cut, List<String> nodes, int maxChars) throws IOException {
        for (String node : nodes) {
            for (int producer = 1; producer <= PRODUCERS_PER_NODE; producer++) {
                cluster.send(node, "produce r" + cut + node + "p" + producer + " " + maxChars);
            }
        }
        cluster.send(nodes.get(0), "consume r" + cut);
    }

    private static <T> T oneOf(List<T> choices, Random random) {
        return choices.get(random.nextInt(choices.size()));
    }
}
