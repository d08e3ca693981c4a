package io.ngrid.management.operations;

import io.ngrid.api.NGridException;
import io.ngrid.management.findings.DamageFindings;
import io.ngrid.management.status.Summaries;
import io.ngrid.spi.admin.ChangeResult;
import io.ngrid.spi.admin.DamagedElements;
import io.ngrid.spi.admin.NodeAdmin;
import io.ngrid.spi.view.ElementStore;
import io.ngrid.spi.view.Integrity;
import java.util.List;
import java.util.Optional;

/** Finds and deletes the damaged elements of a queue without reading them. The caller must have caught up with the cluster. */
record QueueDamage(NodeAdmin view, String queue) {

    DamagedElements all() {
        return counted(view.damagedElements(queue).size());
    }

    Optional<DamagedElements> one(long sequence) {
        boolean damaged = view.damagedElements(queue).stream().anyMatch(element -> element.sequence() == sequence);
        return damaged ? Optional.of(counted(1)) : Optional.empty();
    }

    /** The stamps exclude elements that a repair makes ready in the meantime. */
    ChangeResult deleteAll(long confirmed) {
        ElementStore store = view.elements(queue);
        List<ElementStore.Stamped> elements = view.damagedElements(queue);
        DamagedElements found = counted(elements.size());
        if (found.count() != confirmed) {
            throw new IllegalArgumentException(
                    "nothing was deleted: queue " + queue + " has " + found.countText() + ", not " + confirmed
                            + (elements.isEmpty()
                                    ? ""
                                    : "; " + found.remark() + ". To delete them, confirm the number " + found.count()));
        }
        long deleted = 0;
        for (int next = 0; next < elements.size(); ) {
            try {
                ElementStore.Progress progress = store.change(
                        ElementStore.Change.DELETE,
                        "",
                        elements.subList(next, Math.min(elements.size(), next + ElementStore.MAX_PAGE)));
                next += progress.examined();
                deleted += progress.changed();
            } catch (NGridException e) {
                throw deleted == 0
                        ? e
                        : new IllegalStateException(
                                "deleted at least " + deleted + " of " + found.countText() + " of queue " + queue + "; "
                                        + found.remark() + ". Repeat the deletion for the rest, which failed: "
                                        + e.getMessage(),
                                e);
            }
        }
        return new ChangeResult.DeletedDamaged(new DamagedElements(deleted, found.unasked()));
    }

    private DamagedElements counted(long count) {
        return new DamagedElements(
                count, DamageFindings.unasked(ofLeader(), Summaries.nodes(view.status(), view.reports())));
    }

    private Integrity ofLeader() {
        return DamageFindings.ofLeader(view.status().leader(), view.reports());
    }
}
