package io.ngrid.management.operations;

import io.ngrid.api.ClientConnection;
import io.ngrid.api.ClientLink;
import io.ngrid.api.NGridException;
import io.ngrid.api.NodeId;
import io.ngrid.api.NotExecutedException;
import io.ngrid.api.OutcomeUnknownException;
import io.ngrid.api.Printable;
import io.ngrid.management.content.JacksonJson;
import io.ngrid.management.status.Gateways;
import io.ngrid.management.status.LinkCounts;
import io.ngrid.management.status.Summaries;
import io.ngrid.spi.Units;
import io.ngrid.spi.admin.ConnectionDetail;
import io.ngrid.spi.admin.ConnectionOperations;
import io.ngrid.spi.admin.ConnectionSummary;
import io.ngrid.spi.admin.Json;
import io.ngrid.spi.admin.NodeAdmin;
import io.ngrid.spi.admin.NodeSummary;
import io.ngrid.spi.admin.NotFoundException;
import io.ngrid.spi.view.Audit;
import io.ngrid.spi.view.MemberRole;
import io.ngrid.spi.view.NodeStatus.QueueView;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Implements {@link ConnectionOperations} on the gateways of this node, and asks the peers about theirs. */
public record ConnectionService(NodeAdmin view, Gateways gateways, Audit audit) implements ConnectionOperations {
    private static final int MAX_LISTED = 2_000;
    private static final int MAX_ANSWER = 1 << 20;

    private record Open(String id, ClientConnection connection) {}

    /**
     * Nodes exchange it and its {@link Answer} as JSON, so the names of all their components are a wire format.
     *
     * @param text a filter or an ID
     */
    record Question(String operation, String text, String destination) {}

    /** @param text the result of a close, what a list lacks, or the reason for a refusal */
    record Answer(
            List<ConnectionSummary> connections, List<ConnectionDetail.Link> links, String text, boolean refused) {
        static Answer refusal(String reason) {
            return new Answer(List.of(), List.of(), reason, true);
        }
    }

    @Override
    public List<ConnectionSummary> list(String filter, String destination) {
        String wanted = filter.toLowerCase(Locale.ROOT);
        return all().filter(open -> destination.isEmpty() || uses(open.connection(), destination))
                .map(open -> summary(open, open.connection().links()))
                .filter(summary -> wanted.isEmpty() || mentions(summary, wanted))
                .sorted(ConnectionSummary.BY_ID)
                .toList();
    }

    private static boolean uses(ClientConnection connection, String destination) {
        return connection.links().stream()
                .anyMatch(
                        link -> link.queue().equals(destination) || link.topic().equals(destination));
    }

    private static boolean mentions(ConnectionSummary summary, String lowerCase) {
        return Stream.of(summary.id(), summary.clientId(), summary.user(), summary.remoteAddress(), summary.product())
                .anyMatch(text -> text.toLowerCase(Locale.ROOT).contains(lowerCase));
    }

    @Override
    public Listing listAll(String filter, String destination) {
        Map<String, CompletableFuture<String>> asked = new LinkedHashMap<>();
        peers().forEach(peer -> asked.put(peer, ask(peer, new Question("list", filter, destination))));
        List<ConnectionSummary> all = new ArrayList<>(list(filter, destination));
        List<Missing> missing = new ArrayList<>();
        asked.forEach((peer, pending) -> {
            try {
                Answer answer = await(pending);
                all.addAll(answer.connections());
                if (!answer.text().isEmpty()) {
                    missing.add(new Missing(peer, answer.text()));
                }
            } catch (NGridException e) {
                missing.add(new Missing(peer, String.valueOf(e.getMessage())));
            }
        });
        all.sort(ConnectionSummary.BY_ID);
        return new Listing(all, missing);
    }

    @Override
    public ConnectionDetail detail(String id) {
        Answer answer = about(id, "detail");
        return new ConnectionDetail(answer.connections().getFirst(), answer.links());
    }

    /** Only this node audits it, because it knows the user. The client is not told who has closed its connection. */
    @Override
    public String close(String id) {
        return audit.run("connection-close", id, () -> {
            // Logs and earlier releases show such IDs, and each node uses the same numbers.
            if (!id.contains("@") && !peers().isEmpty()) {
                throw new IllegalArgumentException(
                        "the ID " + Printable.value(id) + " does not name its node; give it as"
                                + " ngrid:connection-list shows it, such as " + Printable.value(id) + "@NODE");
            }
            return about(id, "close").text();
        });
    }

    /** Runs an operation on the node of a connection. */
    private Answer about(String id, String operation) {
        String owner = id.contains("@") ? id.substring(id.indexOf('@') + 1) : node();
        Question question = new Question(operation, id.contains("@") ? id : id + "@" + owner, "");
        String absent = "there is no connection " + Printable.value(id) + " on " + Printable.value(owner);
        if (!owner.equals(node()) && !peers().contains(owner)) {
            throw new NotFoundException(absent + ", which is not a node of this cluster");
        }
        Answer answer;
        try {
            answer = owner.equals(node()) ? answer(question) : await(ask(owner, question));
        } catch (NGridException e) {
            String problem = "connection " + Printable.value(id) + " belongs to " + owner + ", but " + e.getMessage();
            throw e instanceof OutcomeUnknownException && operation.equals("close")
                    ? new OutcomeUnknownException("outcome unknown: " + problem, e)
                    : new NotExecutedException("not executed: " + problem, e);
        }
        if (answer.connections().isEmpty()) {
            throw new NotFoundException(absent + "; it may have ended");
        }
        return answer;
    }

    private String node() {
        return view.status().node().value();
    }

    private List<String> peers() {
        return Summaries.nodes(view.status(), List.of()).stream()
                .filter(each -> !each.local() && each.role() != MemberRole.REMOVED)
                .map(NodeSummary::node)
                .toList();
    }

    private CompletableFuture<String> ask(String peer, Question question) {
        if (question.text().length() + question.destination().length() > Printable.MAX_MESSAGE) {
            throw new IllegalArgumentException("the text is too long for a connection's ID or a filter");
        }
        return view.askPeer(new NodeId(peer), new JacksonJson().write(question));
    }

    private static Answer await(CompletableFuture<String> pending) {
        String json;
        try {
            json = pending.join();
        } catch (CompletionException e) {
            throw e.getCause() instanceof NotExecutedException unsent
                    ? unsent
                    : new OutcomeUnknownException("it has not answered", e);
        }
        if (json.isEmpty()) {
            throw new NotExecutedException("its management service is not running");
        }
        Answer answer = JacksonJson.read(json, Answer.class);
        if (answer.refused()) {
            throw new NotExecutedException(answer.text());
        }
        return answer;
    }

    /** Answers a peer. The size is bounded, because replication uses the same connection. */
    public String answer(String question) {
        Json json = new JacksonJson();
        String answer = json.write(answer(JacksonJson.read(question, Question.class)));
        return answer.length() <= MAX_ANSWER
                ? answer
                : json.write(Answer.refusal("its answer is too large, so use that node"));
    }

    private Answer answer(Question question) {
        if (question.operation().equals("list")) {
            List<ConnectionSummary> all = list(question.text(), question.destination());
            return new Answer(
                    all.stream()
                            .sorted(Comparator.comparing(each -> each.blockedProducers() == 0))
                            .limit(MAX_LISTED)
                            .toList(),
                    List.of(),
                    all.size() <= MAX_LISTED
                            ? ""
                            : "it has sent only " + Units.count(MAX_LISTED) + " of " + Units.count(all.size())
                                    + ", so use a filter or that node",
                    false);
        }
        Open open = all().filter(each -> each.id().equals(question.text()))
                .findAny()
                .orElse(null);
        if (open == null) {
            return new Answer(List.of(), List.of(), "", false);
        }
        List<ClientLink> links = open.connection().links();
        ConnectionSummary summary = summary(open, links);
        return switch (question.operation()) {
            case "detail" -> new Answer(List.of(summary), links(links), "", false);
            case "close" -> {
                open.connection().close("An operator has closed the connection.");
                String result = "closing the connection of user " + summary.user() + " from " + summary.remoteAddress()
                        + (summary.clientId().isEmpty() ? "" : " with client ID " + summary.clientId());
                yield new Answer(List.of(summary), List.of(), result, false);
            }
            default -> Answer.refusal("its release does not have this operation");
        };
    }

    private Stream<Open> all() {
        String suffix = "@" + node();
        return gateways.all().stream()
                .map(Gateways.Entry::gateway)
                .flatMap(gateway -> gateway.connections().stream()
                        .map(connection -> new Open(gateway.protocol() + "-" + connection.id() + suffix, connection)));
    }

    private static ConnectionSummary summary(Open open, List<ClientLink> links) {
        ClientConnection connection = open.connection();
        LinkCounts counts = new LinkCounts();
        counts.add(links);
        return new ConnectionSummary(
                open.id(),
                Printable.value(connection.clientId()),
                Printable.value(connection.user()),
                Printable.value(connection.remoteAddress()),
                Printable.value(connection.product()),
                connection.age().toMillis(),
                counts.of(ClientLink.Role.PRODUCER),
                counts.of(ClientLink.Role.CONSUMER),
                counts.of(ClientLink.Role.BROWSER),
                counts.blockedProducers(),
                counts.unsettled(),
                connection.openTransactions());
    }

    private List<ConnectionDetail.Link> links(List<ClientLink> links) {
        Map<String, String> names =
                view.status().queues().stream().collect(Collectors.toMap(QueueView::name, QueueView::displayName));
        return links.stream()
                .map(link -> link(link, names.getOrDefault(link.queue(), link.queue())))
                .toList();
    }

    private static ConnectionDetail.Link link(ClientLink link, String displayName) {
        return new ConnectionDetail.Link(
                link.role(),
                Printable.value(link.address()),
                link.queue(),
                link.topic(),
                Printable.message(link.selector()),
                link.credit(),
                link.unsettled(),
                Printable.message(link.blocked()),
                displayName);
    }
}
