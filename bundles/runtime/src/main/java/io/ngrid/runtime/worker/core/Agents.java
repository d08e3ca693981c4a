package io.ngrid.runtime.worker.core;

import io.ngrid.runtime.worker.core.Agent.Role;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The agents of a worker, and those that must be woken. Waking allocates nothing. */
final class Agents {
    private final List<Agent> all = new ArrayList<>();
    private final List<Agent> idleHandlers = new ArrayList<>();

    /** By role, the latest agent that is not retired. */
    private final @Nullable Agent[] latest = new Agent[Role.values().length];

    private @Nullable Agent woken;
    private boolean hasHadHandler;

    void register(Agent agent) {
        all.add(agent);
        agent.isRegistered = true;
        hasHadHandler |= agent.role == Role.HANDLER;
        if (!agent.isRetired) {
            latest[agent.role.ordinal()] = agent;
        }
    }

    void retire(Agent agent) {
        agent.isRetired = true;
        setIdle(agent, false);
        if (agent.equals(latest(agent.role))) {
            latest[agent.role.ordinal()] = null;
        }
        wake(agent);
    }

    Effect stop(Agent agent) {
        retire(agent);
        all.remove(agent);
        return new Effect.Stop();
    }

    List<Agent> all() {
        return all;
    }

    @Nullable
    Agent latest(Role role) {
        return latest[role.ordinal()];
    }

    void setIdle(Agent handler, boolean idle) {
        if (idle && !handler.isIdle) {
            idleHandlers.add(handler);
        } else if (!idle && handler.isIdle) {
            idleHandlers.remove(handler);
        }
        handler.isIdle = idle;
    }

    boolean hasHadHandler() {
        return hasHadHandler;
    }

    int idleHandlers() {
        return idleHandlers.size();
    }

    void wakeIdleHandler() {
        for (int i = 0; i < idleHandlers.size(); i++) {
            if (idleHandlers.get(i).isAsleep) {
                wake(idleHandlers.get(i));
                return;
            }
        }
    }

    void wake(Role role) {
        Agent agent = latest(role);
        if (agent != null) {
            wake(agent);
        }
    }

    void wakeAll() {
        for (int i = 0; i < all.size(); i++) {
            wake(all.get(i));
        }
    }

    private void wake(Agent agent) {
        if (agent.isAsleep && !agent.isWoken) {
            agent.isWoken = true;
            agent.nextWoken = woken;
            woken = agent;
        }
        agent.isAsleep = false;
    }

    @Nullable
    Agent pollWoken() {
        Agent first = woken;
        if (first != null) {
            woken = first.nextWoken;
            first.nextWoken = null;
            first.isWoken = false;
        }
        return first;
    }
}
