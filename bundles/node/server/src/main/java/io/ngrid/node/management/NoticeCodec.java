package io.ngrid.node.management;

import io.ngrid.api.NodeState;
import io.ngrid.node.command.ByteReader;
import io.ngrid.node.command.ByteWriter;
import io.ngrid.node.schedule.PeerSchedules;
import io.ngrid.spi.finding.NodeCondition;
import io.ngrid.spi.view.Actor;
import io.ngrid.spi.view.BackupStatus;
import io.ngrid.spi.view.ClusterEvent;
import io.ngrid.spi.view.ConsumerReport;
import io.ngrid.spi.view.Holder;
import io.ngrid.spi.view.Impairments;
import io.ngrid.spi.view.Latency;
import io.ngrid.spi.view.NodeReport;
import io.ngrid.spi.view.OverdueSingleton;
import io.ngrid.spi.view.SetupProblem;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** Binary encoding of a {@link Notice}. Enum constants are written by name. Later releases may add codes and append fields. */
final class NoticeCodec {
    /** Half a frame. The event loop cannot refuse a message that exceeds a frame, so it must never get one. */
    static final int MAX_BYTES = 8 << 20;

    private static final int REPORT = 1;
    private static final int EVENTS = 2;
    private static final int CALL = 3;
    private static final int REPLY = 4;
    private static final int HOLDER_QUERY = 5;
    private static final int HOLDERS = 6;
    private static final int QUESTION = 7;
    private static final int ANSWER = 8;
    private static final int CLOCK = 9;
    private static final int COPY_QUERY = 10;
    private static final int COPY_VERIFIED = 11;
    private static final int RUNNING_SCHEDULES = 12;

    private NoticeCodec() {}

    /** Throws {@link IllegalArgumentException} if the notice is too large. */
    static byte[] encode(Notice notice) {
        byte[] body = body(notice);
        if (body.length > MAX_BYTES) {
            throw new IllegalArgumentException(
                    "the management message " + notice.getClass().getSimpleName() + " has " + body.length
                            + " bytes and is not sent; allowed: " + MAX_BYTES);
        }
        return body;
    }

    private static byte[] body(Notice notice) {
        return ByteWriter.encode(out -> {
            switch (notice) {
                case Notice.Report report -> {
                    out.u8(REPORT);
                    out.fixed(report.digest());
                    write(out, report.report(), report.conditions());
                }
                case Notice.Events events -> {
                    out.u8(EVENTS);
                    out.varint(events.entries().size());
                    events.entries().forEach(entry -> write(out, entry));
                }
                case Notice.Clock clock -> {
                    out.u8(CLOCK);
                    out.fixed(clock.epochMillis());
                }
                case Notice.RunningSchedules running -> {
                    out.u8(RUNNING_SCHEDULES);
                    out.varint(running.report().appliedIndex());
                    out.varint(running.report().names().size());
                    running.report().names().forEach(out::varint);
                }
                case Notice.CopyQuery query -> {
                    out.u8(COPY_QUERY);
                    out.fixed(query.id());
                }
                case Notice.CopyVerified answer -> {
                    out.u8(COPY_VERIFIED);
                    out.fixed(answer.id());
                    out.string(answer.cluster());
                    out.varint(answer.voters().size());
                    answer.voters().forEach(out::string);
                    out.varint(answer.replicationQuorum());
                }
                case Notice.Call call -> {
                    out.u8(CALL);
                    out.fixed(call.id());
                    out.u8(call.command().code);
                    out.string(call.argument());
                }
                case Notice.HolderQuery query -> {
                    out.u8(HOLDER_QUERY);
                    out.fixed(query.id());
                    out.string(query.queue());
                    out.varint(query.sequences().size());
                    query.sequences().forEach(out::varint);
                }
                case Notice.Question question -> {
                    out.u8(QUESTION);
                    out.fixed(question.id());
                    out.string(question.text());
                }
                case Notice.Answer answer -> {
                    out.u8(ANSWER);
                    out.fixed(answer.id());
                    out.bytes(answer.text().getBytes(StandardCharsets.UTF_8)); // it can exceed the limit of a string
                }
                case Notice.Holders holders -> {
                    out.u8(HOLDERS);
                    out.fixed(holders.id());
                    out.varint(holders.holders().size());
                    holders.holders().forEach((sequence, holder) -> {
                        out.varint(sequence);
                        out.string(holder.consumer());
                        out.varint(holder.heldMillis());
                    });
                }
                case Notice.Reply reply -> {
                    out.u8(REPLY);
                    out.fixed(reply.id());
                    out.bool(reply.succeeded());
                    out.string(reply.text());
                }
            }
        });
    }

    /** Throws {@link IllegalArgumentException} if the body is malformed or unknown. */
    static Notice decode(byte[] body) {
        ByteReader in = new ByteReader(body);
        int code = in.u8();
        return switch (code) {
            case REPORT -> report(in);
            case EVENTS -> new Notice.Events(in.list(in.varint(), NoticeCodec::entry));
            case CALL ->
                new Notice.Call(
                        in.fixed(),
                        in.constant("command", Notice.Command.values(), command -> command.code),
                        in.string());
            case CLOCK -> new Notice.Clock(in.fixed());
            case RUNNING_SCHEDULES ->
                new Notice.RunningSchedules(
                        new PeerSchedules.Report(in.varint(), Set.copyOf(in.list(in.varint(), ByteReader::varint))));
            case COPY_QUERY -> new Notice.CopyQuery(in.fixed());
            case COPY_VERIFIED -> new Notice.CopyVerified(in.fixed(), in.string(), nodes(in), in.varint());
            case REPLY -> new Notice.Reply(in.fixed(), in.bool(), in.string());
            case HOLDER_QUERY ->
                new Notice.HolderQuery(in.fixed(), in.string(), in.list(in.varint(), ByteReader::varint));
            case HOLDERS -> new Notice.Holders(in.fixed(), holders(in));
            case QUESTION -> new Notice.Question(in.fixed(), in.string());
            case ANSWER -> new Notice.Answer(in.fixed(), new String(in.bytes(), StandardCharsets.UTF_8));
            default -> throw new IllegalArgumentException("unknown management message " + code);
        };
    }

    private static void write(ByteWriter out, NodeReport report, List<NodeCondition> conditions) {
        out.string(report.node());
        out.string(report.state().name());
        out.string(report.reason());
        write(out, report.writes());
        write(out, report.reads());
        write(out, report.fsyncs());
        out.varint(report.acks().size());
        report.acks().forEach((peer, latency) -> {
            out.string(peer);
            write(out, latency);
        });
        out.varint(report.lagEntries());
        out.varint(report.diskFreeBytes());
        out.varint(report.diskTotalBytes());
        out.varint(report.certificateExpiryMillis());
        out.varint(report.consumers().size());
        for (ConsumerReport consumer : report.consumers()) {
            out.string(consumer.queue());
            out.string(consumer.bundle());
            out.varint(consumer.idleMillis());
            write(out, consumer.handling());
        }
        out.varint(report.overdueSingletons().size());
        for (OverdueSingleton singleton : report.overdueSingletons()) {
            out.string(singleton.name());
            out.varint(singleton.stoppingMillis());
        }
        report.consumers().forEach(consumer -> out.varint(consumer.remote()));
        for (ConsumerReport consumer : report.consumers()) {
            out.varint(consumer.held());
            out.varint(consumer.longestSequence());
            out.varint(consumer.longestMillis());
        }
        out.varint(report.problems().size());
        for (SetupProblem problem : report.problems()) {
            out.string(problem.kind().name());
            out.string(problem.subject());
            out.string(problem.name());
            out.string(problem.detail());
        }
        out.string(report.policies());
        out.varint(report.upgradeMillis());
        write(out, report.impairments());
        DamageCodec.write(out, report);
        write(out, report.backups());
        out.varint(conditions.size());
        conditions.forEach(condition -> write(out, condition));
    }

    private static void write(ByteWriter out, NodeCondition condition) {
        out.string(condition.code());
        out.bool(condition.critical());
        out.string(condition.subject());
        out.string(condition.name());
        out.string(condition.summary());
        out.string(condition.advice());
        out.bool(condition.unanimous());
    }

    private static NodeCondition condition(ByteReader in) {
        return new NodeCondition(in.string(), in.bool(), in.string(), in.string(), in.string(), in.string(), in.bool());
    }

    private static void write(ByteWriter out, BackupStatus backups) {
        out.string(backups.directory());
        out.string(backups.latest());
        out.varint(backups.ageMillis());
        out.string(backups.failure());
        out.bool(backups.overdue());
    }

    private static BackupStatus backups(ByteReader in) {
        return new BackupStatus(in.string(), in.string(), in.varint(), in.string(), in.bool());
    }

    private static void write(ByteWriter out, Impairments impairments) {
        for (List<String> nodes :
                List.of(impairments.brokenLinks(), impairments.throttlingVoters(), impairments.votersBehind())) {
            out.varint(nodes.size());
            nodes.forEach(out::string);
        }
        out.varint(impairments.renewalDelayMillis());
    }

    private static Impairments impairments(ByteReader in) {
        return new Impairments(nodes(in), nodes(in), nodes(in), in.varint());
    }

    private static List<String> nodes(ByteReader in) {
        return in.list(in.varint(), ByteReader::string);
    }

    private static Notice.Report report(ByteReader in) {
        long digest = in.fixed();
        String node = in.string();
        NodeState state = NodeState.valueOf(in.string());
        String reason = in.string();
        Latency writes = latency(in);
        Latency reads = latency(in);
        Latency fsyncs = latency(in);
        Map<String, Latency> acks = acks(in);
        long lagEntries = in.varint();
        long freeBytes = in.varint();
        long totalBytes = in.varint();
        long expiryMillis = in.varint();
        List<ConsumerReport> consumers = in.list(
                in.varint(),
                each -> new ConsumerReport(
                        each.string(), node, each.string(), each.varint(), latency(each), 0, 0, -1, 0));
        List<OverdueSingleton> overdue =
                in.list(in.varint(), each -> new OverdueSingleton(each.string(), each.varint()));
        return new Notice.Report(
                new NodeReport(
                        node,
                        0,
                        state,
                        reason,
                        writes,
                        reads,
                        fsyncs,
                        acks,
                        lagEntries,
                        freeBytes,
                        totalBytes,
                        expiryMillis,
                        withHeld(withRemoteCounts(consumers, in), in),
                        overdue,
                        problems(in),
                        in.string(),
                        in.varint(),
                        impairments(in),
                        DamageCodec.integrity(in),
                        DamageCodec.keptFiles(in),
                        backups(in)),
                in.list(in.varint(), NoticeCodec::condition),
                digest);
    }

    private static List<ConsumerReport> withRemoteCounts(List<ConsumerReport> consumers, ByteReader in) {
        List<ConsumerReport> counted = new ArrayList<>();
        for (ConsumerReport each : consumers) {
            counted.add(new ConsumerReport(
                    each.queue(),
                    each.node(),
                    each.bundle(),
                    each.idleMillis(),
                    each.handling(),
                    (int) in.varint(),
                    0,
                    -1,
                    0));
        }
        return List.copyOf(counted);
    }

    private static List<ConsumerReport> withHeld(List<ConsumerReport> consumers, ByteReader in) {
        List<ConsumerReport> all = new ArrayList<>();
        for (ConsumerReport each : consumers) {
            all.add(each.withHeld((int) in.varint(), in.varint(), in.varint()));
        }
        return List.copyOf(all);
    }

    /** Skips the kinds that a later release has added. */
    private static List<SetupProblem> problems(ByteReader in) {
        List<SetupProblem> problems = new ArrayList<>();
        for (long left = in.varint(); left > 0; left--) {
            String kind = in.string();
            String subject = in.string();
            String name = in.string();
            String detail = in.string();
            for (SetupProblem.Kind known : SetupProblem.Kind.values()) {
                if (known.name().equals(kind)) {
                    problems.add(new SetupProblem(known, subject, name, detail));
                }
            }
        }
        return List.copyOf(problems);
    }

    private static Map<Long, Holder> holders(ByteReader in) {
        Map<Long, Holder> holders = new TreeMap<>();
        for (long left = in.varint(); left > 0; left--) {
            holders.put(in.varint(), new Holder(in.string(), in.varint()));
        }
        return holders;
    }

    private static Map<String, Latency> acks(ByteReader in) {
        Map<String, Latency> acks = new TreeMap<>();
        for (long left = in.varint(); left > 0; left--) {
            acks.put(in.string(), latency(in));
        }
        return acks;
    }

    private static void write(ByteWriter out, Latency latency) {
        out.varint(latency.samples());
        out.varint(latency.p50Micros());
        out.varint(latency.p90Micros());
        out.varint(latency.p99Micros());
        out.varint(latency.maxMicros());
    }

    private static Latency latency(ByteReader in) {
        return new Latency(in.varint(), in.varint(), in.varint(), in.varint(), in.varint());
    }

    private static void write(ByteWriter out, EventLog.Entry entry) {
        ClusterEvent event = entry.event();
        out.fixed(entry.id());
        out.varint(event.timeMillis());
        out.string(event.node());
        out.string(event.user());
        out.string(event.channel().name());
        out.string(event.action());
        out.string(event.target());
        out.bool(event.succeeded());
        out.string(event.result());
    }

    private static EventLog.Entry entry(ByteReader in) {
        return new EventLog.Entry(
                in.fixed(),
                new ClusterEvent(
                        in.varint(),
                        in.string(),
                        in.string(),
                        Actor.Channel.valueOf(in.string()),
                        in.string(),
                        in.string(),
                        in.bool(),
                        in.string()));
    }
}
