package io.ngrid.simulation;

import io.ngrid.node.command.DeliveryRef;
import io.ngrid.runtime.Growth;
import io.ngrid.runtime.QueueTraits;
import io.ngrid.runtime.Standing;
import io.ngrid.runtime.worker.core.Agent;
import io.ngrid.runtime.worker.core.Element;
import io.ngrid.runtime.worker.core.KeyHold;
import io.ngrid.runtime.worker.core.Outcome;
import io.ngrid.runtime.worker.core.Verdict;
import io.ngrid.runtime.worker.core.WorkerCore;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A call that reports something to a {@link WorkerCore}. The records are those that {@link CoreMonitor} observes. */
@FunctionalInterface
interface WorkerEvent {
    WorkerEvent NONE = (_, _) -> {};

    void apply(WorkerCore core, long now);

    record Received(Agent agent, List<Element> elements, QueueTraits traits, boolean isAborted) implements WorkerEvent {
        @Override
        public void apply(WorkerCore core, long now) {
            core.received(agent, elements, traits, isAborted, now);
        }
    }

    record OrderRead(Agent agent, @Nullable Boolean strict) implements WorkerEvent {
        @Override
        public void apply(WorkerCore core, long now) {
            core.orderRead(agent, strict, now);
        }
    }

    record Inspected(Agent agent, List<Element> elements, Standing first, Growth growth) implements WorkerEvent {
        @Override
        public void apply(WorkerCore core, long now) {
            core.inspected(agent, first, growth, now);
        }
    }

    record Checked(Agent agent, List<Element> elements, List<Standing> standings) implements WorkerEvent {
        @Override
        public void apply(WorkerCore core, long now) {
            var _ = core.checked(agent, standings, now);
        }
    }

    record Handled(Agent agent, List<Element> elements, List<Verdict> verdicts) implements WorkerEvent {
        @Override
        public void apply(WorkerCore core, long now) {
            core.handled(agent, verdicts, now);
        }
    }

    record BatchFailed(Agent agent, List<Element> elements, List<Element> unsettled) implements WorkerEvent {
        @Override
        public void apply(WorkerCore core, long now) {
            core.batchFailed(agent, unsettled, now);
        }
    }

    record Settled(Agent agent, List<Element> elements, Outcome outcome) implements WorkerEvent {
        @Override
        public void apply(WorkerCore core, long now) {
            core.settled(agent, outcome, now);
        }
    }

    record StepEnded(Agent agent, Element element, Verdict verdict) implements WorkerEvent {
        @Override
        public void apply(WorkerCore core, long now) {
            core.stepEnded(agent, verdict);
        }
    }

    record Released(Element element, Outcome outcome) implements WorkerEvent {
        @Override
        public void apply(WorkerCore core, long now) {
            core.released(element, outcome);
        }
    }

    record Renewed(Element element, long sentNanos, Outcome outcome) implements WorkerEvent {
        @Override
        public void apply(WorkerCore core, long now) {
            var _ = core.renewed(element, sentNanos, outcome);
        }
    }

    record Failed(Agent agent) implements WorkerEvent {
        @Override
        public void apply(WorkerCore core, long now) {
            core.failed(agent, now);
        }
    }

    record HoldRequested(KeyHold hold, DeliveryRef delivery) implements WorkerEvent {
        @Override
        public void apply(WorkerCore core, long now) {
            core.holdRequested(hold);
        }
    }

    record HoldAnswered(KeyHold hold, DeliveryRef delivery) implements WorkerEvent {
        @Override
        public void apply(WorkerCore core, long now) {
            core.holdAnswered(hold);
        }
    }

    record Paused(boolean isPaused) implements WorkerEvent {
        @Override
        public void apply(WorkerCore core, long now) {
            core.setPaused(isPaused);
        }
    }

    record Closed() implements WorkerEvent {
        @Override
        public void apply(WorkerCore core, long now) {
            core.close();
        }
    }

    record GraceEnded() implements WorkerEvent {
        @Override
        public void apply(WorkerCore core, long now) {
            core.giveUp();
        }
    }
}
