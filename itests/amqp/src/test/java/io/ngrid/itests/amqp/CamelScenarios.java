package io.ngrid.itests.amqp;

import static io.ngrid.itests.amqp.Application.END;
import static io.ngrid.itests.amqp.Application.text;
import static io.ngrid.itests.amqp.Scenario.differs;
import static io.ngrid.itests.amqp.Scenario.same;

import jakarta.jms.Message;
import java.util.List;
import java.util.Map;
import org.apache.camel.Exchange;
import org.apache.camel.Processor;

/** Camel routes on {@code activemq:} endpoints. */
final class CamelScenarios {
    private static final String TRANSACTED = "?transacted=true";

    static final List<Scenario> ALL = List.of(
            same("Camel forwards headers", "[a, 1, 2]", CamelScenarios::headers),
            same("Camel with a temporary reply queue", "re: a", app -> requestAndReply(app, "")),
            same(
                    "Camel with a shared reply queue",
                    "re: a",
                    app -> requestAndReply(app, "?replyTo=" + app.name + ".replies")),
            same("Camel splits a message", "[a, b, c]", CamelScenarios::split),
            same("Camel's default error handler", "[a]", app -> failingTwice(app, "")),
            same("Camel's transacted route", "[a, a, a]", app -> failingTwice(app, TRANSACTED)),
            same("Camel's dead-letter channel", "[a, 3]", CamelScenarios::deadLetterChannel),
            same("Camel forwards a scheduled message", "[a, end]", CamelScenarios::forwardScheduled),
            differs("redelivery", "Camel's transacted route", "7", "20", CamelScenarios::poison));

    private CamelScenarios() {}

    private static String body(Exchange exchange) {
        return exchange.getMessage().getBody(String.class);
    }

    private static Processor failing(Application app) {
        return exchange -> {
            app.note(body(exchange));
            throw new IllegalStateException("planned failure");
        };
    }

    private static Object headers(Application app) throws Exception {
        String uri = "activemq:" + app.name;
        app.camel(routes -> {
                    routes.from(uri).to(uri + ".next");
                    routes.from(uri + ".next").process(exchange -> {
                        app.note(body(exchange));
                        app.note(exchange.getMessage().getHeader("order.id"));
                        app.note(exchange.getMessage().getHeader("trace-id"));
                    });
                })
                .sendBodyAndHeaders(uri, "a", Map.of("order.id", 1, "trace-id", 2));
        return app.events(3);
    }

    private static Object requestAndReply(Application app, String options) throws Exception {
        String uri = "activemq:" + app.name;
        return app.camel(routes -> routes.from(uri).transform().simple("re: ${body}"))
                .requestBody(uri + options, "a");
    }

    private static Object split(Application app) throws Exception {
        String uri = "activemq:" + app.name;
        app.send(app.name, "a,b,c");
        app.camel(routes -> {
            routes.from(uri + TRANSACTED).split().tokenize(",").to(uri + ".parts");
            routes.from(uri + ".parts").process(exchange -> app.note(body(exchange)));
        });
        return app.events(3);
    }

    private static Object failingTwice(Application app, String options) throws Exception {
        app.send(app.name, "a", END);
        app.camel(routes -> routes.from("activemq:" + app.name + options).process(exchange -> {
            app.note(body(exchange));
            if (!body(exchange).equals(END) && exchange.getMessage().getHeader("JMSXDeliveryCount", int.class) <= 2) {
                throw new IllegalStateException("planned failure");
            }
        }));
        return app.eventsUntilEnd();
    }

    private static Object deadLetterChannel(Application app) throws Exception {
        app.send("orders", "a");
        app.camel(routes -> {
            routes.errorHandler(routes.deadLetterChannel("activemq:orders.dlq").maximumRedeliveries(2));
            routes.from("activemq:orders").process(failing(app));
        });
        Message dead = app.queues.receive("orders.dlq");
        return List.of(text(dead), app.pendingEvents());
    }

    /** If the delay applied again, the second message would overtake the first. */
    private static Object forwardScheduled(Application app) throws Exception {
        String next = app.name + ".next";
        app.send(app.name, "a", Map.of("AMQ_SCHEDULED_DELAY", 2000L));
        app.camel(routes ->
                routes.from("activemq:" + app.name).to("activemq:" + next).process(exchange -> app.send(next, END)));
        app.listen(next, container -> {}, (message, session) -> app.note(text(message)));
        return app.events(2);
    }

    private static Object poison(Application app) throws Exception {
        String queue = "quick." + app.name;
        app.sendTraceable(queue, "a");
        app.camel(routes -> routes.from("activemq:" + queue + TRANSACTED).process(failing(app)));
        text(app.deadLetter(queue));
        return app.pendingEvents();
    }
}
