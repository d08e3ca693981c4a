package io.ngrid.services;

import io.ngrid.runtime.BundleWrites;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.osgi.service.component.runtime.dto.ComponentConfigurationDTO;

/**
 * Decides whether the failed activations of one component may be repeated. The runtime does not announce an activation, so its writes are
 * taken to be all those between the last check at which it cannot have begun and the first check after its failure.
 */
final class WatchedComponent {
    /** What happens to a failed component. If its configurations differ, the first verdict applies. */
    enum Verdict {
        MAY_HAVE_WRITTEN("NGrid does not activate it again, because a write of that activation may have been applied"),
        OTHER_CAUSE("NGrid does not activate it again, because the exception does not show that NGrid was unavailable"),
        IN_USE("NGrid does not activate it again, because that would stop its other configurations or instances"),
        WRITE_PENDING("NGrid activates it again only if a write that is still pending is not applied"),
        RETRIED("NGrid has activated it again in vain, and repeats that only after another outage"),
        RETRY("NGrid activates it again when the cluster can serve");

        final String text;

        Verdict(String text) {
            this.text = text;
        }
    }

    record Failure(Verdict verdict, String cause) {}

    /**
     * @param firstPeriod the earliest period of {@link BundleWrites} in which its current or next activation can begin
     * @param trace null unless it has failed
     */
    private record Configuration(long firstPeriod, @Nullable String trace, List<CompletableFuture<Boolean>> effects) {}

    private final ComponentReferences references;
    private Map<Long, Configuration> known = Map.of();
    private long checkedPeriod;
    private long retriedQuorum = -1;

    /** @param absentPeriod a period in which the component did not exist yet, or 0 */
    WatchedComponent(ComponentReferences references, long absentPeriod) {
        this.references = references;
        this.checkedPeriod = absentPeriod;
    }

    /**
     * Returns the failure of the component, or null if it has none.
     *
     * @param period has begun before the configurations were read
     * @param quorum changes whenever the node begins or ceases to serve
     */
    @Nullable
    Failure check(Collection<ComponentConfigurationDTO> configurations, long period, long quorum) {
        Verdict unlessPrevented = configurations.stream().anyMatch(WatchedComponent::isInUse)
                ? Verdict.IN_USE
                : quorum == retriedQuorum ? Verdict.RETRIED : Verdict.RETRY;
        Map<Long, Configuration> current = new HashMap<>();
        List<Failure> failures = new ArrayList<>();
        boolean concernsNGrid = false;
        for (ComponentConfigurationDTO configuration : configurations) {
            Configuration state = update(configuration, period);
            current.put(configuration.id, state);
            if (state.trace() != null) {
                FailureTrace trace = new FailureTrace(state.trace());
                failures.add(new Failure(verdict(trace, state.effects(), unlessPrevented), trace.rootCause()));
                concernsNGrid |= trace.isUnavailability() || references.includeNGrid(configuration);
            }
        }
        known = current;
        checkedPeriod = period;
        return concernsNGrid
                ? failures.stream().min(Comparator.comparing(Failure::verdict)).orElseThrow()
                : null;
    }

    void retried(long quorum) {
        retriedQuorum = quorum;
    }

    @SuppressWarnings("ReferenceEquality") // another attempt can fail with an equal trace after other writes
    private Configuration update(ComponentConfigurationDTO configuration, long period) {
        Configuration before = known.getOrDefault(configuration.id, new Configuration(checkedPeriod, null, List.of()));
        if (configuration.state != ComponentConfigurationDTO.FAILED_ACTIVATION) {
            boolean mayBeActivating = configuration.state == ComponentConfigurationDTO.SATISFIED;
            return new Configuration(mayBeActivating ? before.firstPeriod() : period, null, List.of());
        }
        if (configuration.failure == before.trace()) {
            return before;
        }
        List<CompletableFuture<Boolean>> effects =
                new ArrayList<>(BundleWrites.UNATTRIBUTED.since(before.firstPeriod()));
        references
                .writers(configuration)
                .forEach(bundle -> effects.addAll(
                        BundleWrites.of(ClientBundle.describe(bundle)).since(before.firstPeriod())));
        return new Configuration(before.firstPeriod(), configuration.failure, effects);
    }

    /** A failed configuration whose service has a user is being activated for that user. */
    private static boolean isInUse(ComponentConfigurationDTO configuration) {
        return configuration.state == ComponentConfigurationDTO.ACTIVE
                || configuration.state == ComponentConfigurationDTO.SATISFIED
                || configuration.description.factory != null
                || (configuration.service != null
                        && configuration.service.usingBundles != null
                        && configuration.service.usingBundles.length > 0);
    }

    private static Verdict verdict(
            FailureTrace trace, List<CompletableFuture<Boolean>> effects, Verdict unlessPrevented) {
        boolean settled =
                effects.stream().allMatch(CompletableFuture::isDone); // first, because they complete concurrently
        if (trace.hasUnknownOutcome()) {
            return Verdict.MAY_HAVE_WRITTEN;
        } else if (!trace.isUnavailability()) {
            return Verdict.OTHER_CAUSE;
        } else if (effects.stream().anyMatch(effect -> effect.getNow(false))) {
            return Verdict.MAY_HAVE_WRITTEN;
        }
        return settled ? unlessPrevented : Verdict.WRITE_PENDING;
    }
}
