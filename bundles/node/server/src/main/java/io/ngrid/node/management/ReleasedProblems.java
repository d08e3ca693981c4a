package io.ngrid.node.management;

import io.ngrid.runtime.ContainerProblem;
import io.ngrid.spi.finding.FindingType;
import io.ngrid.spi.finding.NodeCondition;
import io.ngrid.spi.view.SetupProblem;
import io.ngrid.spi.view.SetupProblem.Kind;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Converts between conditions and the two released records that preceded them. {@link SetupProblem} is what applications
 * read. It gains no further kinds.
 */
final class ReleasedProblems {
    private ReleasedProblems() {}

    /** The bundle {@code services} cannot import {@link FindingType}, because a new finding would then restart all applications. */
    static NodeCondition toCondition(ContainerProblem problem) {
        FindingType type = switch (problem.kind()) {
            case CODEC_MISSING, CODEC_MISSPELT -> FindingType.CODEC_MISSING;
            case FILE_DIFFERS -> FindingType.FILE_DIFFERS;
            case FILE_IGNORED -> FindingType.FILE_IGNORED;
            case QUEUE_MISSING -> FindingType.NO_QUEUE;
            case QUEUE_NOT_INJECTED -> FindingType.QUEUE_NOT_INJECTED;
            case COMPONENT_FAILED -> FindingType.COMPONENT_FAILED;
        };
        NodeCondition condition = NodeCondition.of(type, problem.subject(), problem.name(), problem.detail());
        // Another node may have the codec: in a bundle, or in plain Java, where codecs are not registered.
        return problem.kind() == ContainerProblem.Kind.CODEC_MISSPELT ? condition.ifUnanimous() : condition;
    }

    /** Returns empty if the condition has no released kind. */
    static Optional<SetupProblem> toProblem(NodeCondition condition) {
        String subject = condition.subject().equals("node") ? "" : condition.subject();
        return Stream.of(Kind.values())
                .filter(kind -> condition.is(type(kind)) && condition.unanimous() == (kind == Kind.CODEC_MISSPELT))
                .findAny()
                .map(kind -> new SetupProblem(kind, subject, condition.name(), condition.summary()));
    }

    private static FindingType type(Kind kind) {
        return switch (kind) {
            case CODEC_MISSING, CODEC_MISSPELT -> FindingType.CODEC_MISSING;
            case FILE_DIFFERS -> FindingType.FILE_DIFFERS;
            case FILE_IGNORED -> FindingType.FILE_IGNORED;
            case QUEUE_MISSING -> FindingType.NO_QUEUE;
            case QUEUE_NOT_INJECTED -> FindingType.QUEUE_NOT_INJECTED;
            case COMPONENT_FAILED -> FindingType.COMPONENT_FAILED;
            case LISTENER_FAILING -> FindingType.LISTENER_FAILING;
            case KEYS_MISMATCH -> FindingType.KEYS_MISMATCH;
            case SCHEDULE_BLOCKED -> FindingType.SCHEDULE_BLOCKED;
            case SCHEDULE_DIFFERS -> FindingType.SCHEDULE_DIFFERS;
            case SCHEDULE_CLOCK -> FindingType.SCHEDULE_CLOCK;
            case PEERS_OUTDATED -> FindingType.PEERS_OUTDATED;
        };
    }
}
