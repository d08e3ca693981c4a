package io.ngrid.amqp.checker;

import io.ngrid.amqp.checker.History.Wire;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.apache.qpid.proton.amqp.messaging.Accepted;
import org.apache.qpid.proton.amqp.messaging.Received;
import org.apache.qpid.proton.amqp.transport.Attach;
import org.apache.qpid.proton.amqp.transport.Begin;
import org.apache.qpid.proton.amqp.transport.Detach;
import org.apache.qpid.proton.amqp.transport.Disposition;
import org.apache.qpid.proton.amqp.transport.Role;
import org.apache.qpid.proton.amqp.transport.Transfer;

/** Records the messages and acknowledgements of one connection, as the server sends and gets them. Not thread-safe. */
final class Tap {
    private record Unsettled(int channel, long handle, long delivery) {}

    private final History history;
    private final Wire wire;
    private final Map<Integer, Integer> serverChannels = new HashMap<>();
    private final Map<Unsettled, History.Transfer> unsettled = new HashMap<>();

    Tap(History history, Wire wire) {
        this.history = history;
        this.wire = wire;
    }

    /** Also fills in the {@link Label} of a message. */
    void fromServer(Frame frame) {
        int channel = frame.channel();
        if (frame.body instanceof Begin begin) {
            serverChannels.put(begin.getRemoteChannel().intValue(), channel);
            unsettled.keySet().removeIf(each -> each.channel() == channel);
        } else if (frame.body instanceof Detach detach) {
            unsettled
                    .keySet()
                    .removeIf(each -> isOn(each, channel, detach.getHandle().longValue()));
            if (detach.getError() != null) {
                history.log(wire.name, frame.toString());
            }
        } else if (frame.body instanceof Transfer sent) {
            Label label = Label.find(frame.text()).orElseThrow();
            long handle = sent.getHandle().longValue();
            boolean isAlone = unsettled.keySet().stream().noneMatch(each -> isOn(each, channel, handle));
            History.Transfer transfer = history.transfer(label, wire, isAlone);
            unsettled.put(new Unsettled(channel, handle, sent.getDeliveryId().longValue()), transfer);
            frame.replace(label.text(), new Label(label.message(), transfer.number).text());
        }
    }

    private static boolean isOn(Unsettled delivery, int channel, long handle) {
        return delivery.channel() == channel && delivery.handle() == handle;
    }

    void toServer(Frame frame) {
        wire.hasAttached |= frame.body instanceof Attach;
        if (frame.body instanceof Transfer) {
            Label.find(frame.text())
                    .ifPresent(label ->
                            history.sends.get(label.message()).transmissions.incrementAndGet());
        } else if (frame.body instanceof Disposition disposition
                && disposition.getRole() == Role.RECEIVER
                && disposition.getState() != null
                && !(disposition.getState() instanceof Received)) {
            settle(Objects.requireNonNull(serverChannels.get(frame.channel())), disposition);
        }
    }

    private void settle(int channel, Disposition disposition) {
        long first = disposition.getFirst().longValue();
        long last = Objects.requireNonNullElse(disposition.getLast(), disposition.getFirst())
                .longValue();
        for (Unsettled each : List.copyOf(unsettled.keySet())) {
            if (each.channel() == channel && first <= each.delivery() && each.delivery() <= last) {
                History.Transfer transfer = unsettled.remove(each);
                transfer.isAccepted = disposition.getState() instanceof Accepted;
                history.log(
                        wire.name,
                        "-> t" + transfer.number + " " + disposition.getState().getType(),
                        List.of(transfer.send));
            }
        }
    }
}
