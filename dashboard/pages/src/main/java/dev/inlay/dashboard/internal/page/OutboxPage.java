package dev.inlay.dashboard.internal.page;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.databind.JsonNode;
import dev.inlay.dashboard.internal.instance.HttpVerb;
import java.time.Instant;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.publisher.Mono;

/** What waits in the outbox of an application, and the events and signals that were not accepted. */
record OutboxPage(ApplicationApi api) {

    static final String PATH = "/outbox";

    private static final Logger LOG = LoggerFactory.getLogger(OutboxPage.class);

    /**
     * @param instance the one that has answered. The numbers are those of the table, which all instances share
     * @param problem why that instance cannot store or publish; empty if it can
     */
    record Model(
            String app,
            String instance,
            long waiting,
            long lagMillis,
            long rejected,
            String problem,
            List<Undelivered> messages) {}

    @JsonIgnoreProperties(ignoreUnknown = true)
    record Undelivered(
            String id,
            String destination,
            String topic,
            String key,
            Instant created,
            String reason,
            boolean isDeadLetter) {}

    Mono<Model> model(PageParameters parameters) {
        if (!api.api().isSingleApplication()) {
            throw new Page.NotFoundException(
                    "The outbox is shown by the dashboard inside the application, and through Actuator.");
        }
        String app = api.selectedApp(parameters);
        return Mono.zip(
                api.get(parameters.viewer(), app, "/status"),
                api.get(parameters.viewer(), app, PATH),
                (status, list) -> {
                    JsonNode outbox = status.path("outbox");
                    return new Model(
                            app,
                            WorkReads.instanceOf(status),
                            outbox.path("waiting").asLong(),
                            outbox.path("lagSeconds").asLong() * 1000,
                            outbox.path("rejected").asLong(),
                            outbox.path("problem").asText(),
                            api.listOf(list.path("messages"), Undelivered.class));
                });
    }

    /** See {@link Form.Action}. */
    Mono<Object> change(PageParameters form) {
        String action = form.text("action");
        if (!action.equals("retry") && !action.equals("discard")) {
            return Mono.just(unchanged("The form has no action (expected: retry or discard)."));
        }
        HttpVerb method = action.equals("retry") ? HttpVerb.POST : HttpVerb.DELETE;
        String id = Links.segment(form.text("id"));
        return api.send(form.viewer(), form.raw("app"), method, PATH + "/" + id, null)
                .filter(answer -> answer.path("found").asBoolean())
                .<Object>map(answer -> {
                    LOG.info(
                            "{} asked on the dashboard to {} the message {} of the outbox",
                            form.viewer().name(),
                            action,
                            id);
                    return PATH;
                })
                .defaultIfEmpty(unchanged("The message was delivered or removed in the meantime."))
                .onErrorResume(error -> Mono.just(unchanged(String.valueOf(error.getMessage()))));
    }

    private static Object unchanged(String why) {
        return Message.unchanged(why, PATH);
    }
}
