package io.ngrid.management.service;

import io.ngrid.spi.admin.Finding;
import io.ngrid.spi.admin.Finding.Subject;
import io.ngrid.spi.view.NodeReport;
import io.ngrid.spi.view.SetupProblem;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The findings about the files, workers and listeners of a container. */
final class SetupFindings {
    static final String CODEC_MISSING = "codec-missing";

    private SetupFindings() {}

    private record Named(String subject, String name) {}

    /**
     * An unused codec has one finding, and only if all nodes take it for misspelt. Any other node may have it: in a bundle, or in plain
     * Java, where codecs are not registered.
     */
    static List<Finding> of(Collection<NodeReport> reports, int nodes) {
        List<Finding> found = new ArrayList<>();
        Map<Named, Integer> misspelt = new HashMap<>();
        for (NodeReport report : reports) {
            for (SetupProblem problem : report.problems()) {
                if (problem.kind() != SetupProblem.Kind.CODEC_MISSPELT
                        || misspelt.merge(new Named(problem.subject(), problem.name()), 1, Integer::sum) == nodes) {
                    Optional.ofNullable(of(report.node(), problem)).ifPresent(found::add);
                }
            }
        }
        return found;
    }

    private static @Nullable Finding of(String node, SetupProblem problem) {
        return switch (problem.kind()) {
            case CODEC_MISSING, CODEC_MISSPELT ->
                warning(
                        CODEC_MISSING,
                        node,
                        problem,
                        "Install the feature or bundle that provides the codec, such as ngrid-json. If its name is misspelt,"
                                + " correct it with ngrid:" + problem.subject()
                                + "-set, and in any file that declares it.");
            case FILE_DIFFERS ->
                warning(
                        "file-differs",
                        node,
                        problem,
                        "The settings of the cluster apply. Make the file match them, or change them in the cluster.");
            case QUEUE_MISSING ->
                warning(
                        "no-queue",
                        node,
                        problem,
                        "Declare the queue in etc/io.ngrid.queue-<label>.cfg, or correct the worker's property ngrid.queue.");
            case QUEUE_NOT_INJECTED ->
                warning(
                        "queue-not-injected",
                        node,
                        problem,
                        "Change the component, and build its bundle again. A queue is a Collection, so bnd takes such a reference for a list of services.");
            case COMPONENT_FAILED ->
                warning(
                        "component-failed",
                        node,
                        problem,
                        "That node's log has the exception. Unless NGrid activates the component again, remove the cause, check that its"
                                + " writes may be repeated, and restart its bundle.");
            case LISTENER_FAILING ->
                warning(
                        "listener-failing",
                        node,
                        problem,
                        "That node's log has the exception, under listener_failed. Remove its cause, or correct or close the listener."
                                + " The change is retried at least once a minute.");
            case KEYS_MISMATCH ->
                warning(
                        "keys-mismatch",
                        node,
                        problem,
                        "Keys are compared by their bytes. Undo the change to the class. To keep the change, read the entries with the former class,"
                                + " and put them into a new map with a key class whose equals compares all stored fields exactly."
                                + " Compare the sizes of both maps before you delete the old one.");
            case PEERS_OUTDATED ->
                warning(
                        "peers-outdated",
                        node,
                        problem,
                        "List the voters' addresses in its peers. Otherwise it cannot find its cluster after a disk replacement.");
            case LEARNER_BEHIND ->
                new Finding(
                        Finding.Severity.WARNING,
                        "learner-behind",
                        Subject.NODE,
                        problem.name(),
                        problem.detail(),
                        "This is normal after a long absence. If it persists, its link or disk is slower than the writes, and its local"
                                + " data is old. Write less, give it a faster link, or stop it and connect its applications to a voter.");
            case SCHEDULE_BLOCKED, SCHEDULE_DIFFERS, SCHEDULE_CLOCK -> null; // see ScheduleFindings
            case FILE_IGNORED ->
                warning(
                        "file-ignored",
                        node,
                        problem,
                        "Rename it to io.ngrid.queue-<label>.cfg, io.ngrid.topic-<label>.cfg, io.ngrid.map-<label>.cfg or io.ngrid.schedule-<label>.cfg, or remove it.");
        };
    }

    private static Finding warning(String code, String node, SetupProblem problem, String advice) {
        Subject subject = switch (problem.subject()) {
            case "queue" -> Subject.QUEUE;
            case "topic" -> Subject.TOPIC;
            case "map" -> Subject.MAP;
            default -> Subject.NODE;
        };
        return new Finding(
                Finding.Severity.WARNING,
                code,
                subject,
                subject == Subject.NODE ? node : problem.name(),
                "On " + node + ": " + problem.detail(),
                advice);
    }
}
